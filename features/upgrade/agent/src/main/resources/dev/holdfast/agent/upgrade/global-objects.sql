-- Describes roles and the properties of databases as the statements that create and undo them, and a name for messages,
-- in the order of creation. Equal objects have equal statements in all versions, if quote_all_identifiers is on.
-- Parameters: the roles to omit, and whether both servers have the grant options of PostgreSQL 16.
WITH input AS (SELECT ?::text[] AS omitted, ?::boolean AS has_grant_options),
roles AS (SELECT a.* FROM pg_authid AS a, input WHERE rolname !~ '^(pg|holdfast)_' AND rolname <> ALL (omitted)),
databases AS (SELECT * FROM pg_database WHERE datname NOT IN ('template0', 'template1')),
memberships AS (
    SELECT pg_get_userbyid(roleid) AS role, rolname AS member, bool_or(admin_option) AS admin,
        bool_or(coalesce(to_jsonb(m) ->> 'inherit_option', 'true')::boolean) AS inherit,
        bool_or(coalesce(to_jsonb(m) ->> 'set_option', 'true')::boolean) AS can_set,
        string_agg(format('REVOKE %I FROM %I', pg_get_userbyid(roleid), rolname)
            || CASE WHEN to_jsonb(m) ->> 'set_option' IS NULL THEN ''
                    ELSE format(' GRANTED BY %I CASCADE', pg_get_userbyid(grantor)) END, '; ') AS undo
    FROM pg_auth_members AS m JOIN roles ON roles.oid = member GROUP BY 1, 2),
settings AS (
    SELECT CASE WHEN setrole = 0 THEN 'ALTER ROLE ALL' ELSE format('ALTER ROLE %I', rolname) END
            || CASE WHEN setdatabase = 0 THEN '' ELSE format(' IN DATABASE %I', datname) END AS command,
        concat_ws(' in ', 'role ' || rolname, 'database ' || datname) AS scope,
        split_part(entry, '=', 1) AS name, substr(entry, strpos(entry, '=') + 1) AS value
    FROM pg_db_role_setting CROSS JOIN unnest(setconfig) AS entry
        LEFT JOIN roles ON roles.oid = setrole LEFT JOIN databases ON databases.oid = setdatabase
    WHERE (setrole = 0 OR rolname IS NOT NULL) AND (setdatabase = 0 OR datname IS NOT NULL)
        -- See ReadOnlyDefault.
        AND (setrole, setdatabase, entry) <> (0, 0, 'default_transaction_read_only=yes'))
SELECT statement, undo, subject FROM (
    SELECT 1 AS rank, format('CREATE ROLE %I', rolname) AS statement, format('DROP ROLE %I', rolname) AS undo,
        'role ' || rolname AS subject
    FROM roles
    UNION ALL
    SELECT 2, format('ALTER ROLE %I %sSUPERUSER %sINHERIT %sCREATEROLE %sCREATEDB %sLOGIN %sREPLICATION %sBYPASSRLS',
            rolname, CASE WHEN NOT rolsuper THEN 'NO' END, CASE WHEN NOT rolinherit THEN 'NO' END,
            CASE WHEN NOT rolcreaterole THEN 'NO' END, CASE WHEN NOT rolcreatedb THEN 'NO' END,
            CASE WHEN NOT rolcanlogin THEN 'NO' END, CASE WHEN NOT rolreplication THEN 'NO' END,
            CASE WHEN NOT rolbypassrls THEN 'NO' END)
        || format(' CONNECTION LIMIT %s PASSWORD %L', rolconnlimit, rolpassword), NULL, 'role ' || rolname
    FROM roles
    UNION ALL
    -- No statement removes an expiry.
    SELECT 2, format('ALTER ROLE %I VALID UNTIL %L', rolname, rolvaliduntil),
        CASE WHEN rolvaliduntil <> 'infinity' THEN format('ALTER ROLE %I VALID UNTIL %L', rolname, 'infinity') END, 'role ' || rolname
    FROM roles WHERE rolvaliduntil IS NOT NULL
    UNION ALL
    -- An older server would turn the grant that the creator of a role gets into a full membership.
    SELECT 3, format('GRANT %I TO %I', role, member)
        || CASE WHEN has_grant_options
                THEN format(' WITH ADMIN %s, INHERIT %s, SET %s', admin::text, inherit::text, can_set::text)
                WHEN admin THEN ' WITH ADMIN OPTION' ELSE '' END, undo,
        format('the membership of %s in %s', member, role)
    FROM memberships, input WHERE has_grant_options OR inherit OR can_set
    UNION ALL
    SELECT 4, format('ALTER DATABASE %I OWNER TO %I', datname, pg_get_userbyid(datdba)), NULL, 'database ' || datname
    FROM databases
    UNION ALL
    SELECT 4, format('ALTER DATABASE %I CONNECTION LIMIT %s IS_TEMPLATE %s', datname, datconnlimit, datistemplate::text), NULL,
        'database ' || datname
    FROM databases
    UNION ALL
    SELECT 5, format('GRANT %s ON DATABASE %I TO %s', privilege_type, datname, name)
            || CASE WHEN bool_or(is_grantable) THEN ' WITH GRANT OPTION' ELSE '' END,
        format('REVOKE %s ON DATABASE %I FROM %s CASCADE', privilege_type, datname, name), 'the privileges on database ' || datname
    -- The templates are not copied, but their privileges are.
    FROM pg_database CROSS JOIN aclexplode(nullif(coalesce(datacl, acldefault('d', datdba)), '{}')) AS acl
        JOIN (SELECT oid, quote_ident(rolname) FROM pg_authid WHERE oid IN (SELECT oid FROM roles) OR rolname ~ '^pg_'
            UNION ALL SELECT 0, 'PUBLIC') AS grantees (oid, name)
            ON grantees.oid = grantee
    GROUP BY privilege_type, datname, name
    UNION ALL
    -- The values of these parameters are lists of quoted names, which SET takes as separate strings.
    SELECT 6, format('%s SET %I TO %s', command, name,
            CASE WHEN name IN ('search_path', 'temp_tablespaces', 'local_preload_libraries', 'session_preload_libraries')
                THEN coalesce((SELECT string_agg(quote_literal(coalesce(replace(item[1], '""', '"'), item[2])), ', ')
                               FROM regexp_matches(value, '"((?:[^"]|"")*)"|([^,\s]+)', 'g') AS item), quote_literal(''))
                ELSE quote_literal(value) END),
        format('%s RESET %I', command, name), format('the setting %s of %s', name, coalesce(nullif(scope, ''), 'all roles'))
    FROM settings
    UNION ALL
    SELECT 7, format('COMMENT ON %s IS %L', name, description), format('COMMENT ON %s IS NULL', name),
        'the comment on ' || name
    FROM pg_shdescription JOIN (
        SELECT 'pg_authid'::regclass, oid, format('ROLE %I', rolname) FROM roles
        UNION ALL
        SELECT 'pg_database'::regclass, oid, format('DATABASE %I', datname) FROM databases
    ) AS objects (classoid, objoid, name) USING (classoid, objoid)
) AS statements ORDER BY rank, statement
