-- Describes the privileges on parameters like global-objects.sql. Needs PostgreSQL 15. Parameter: the roles to omit.
SELECT format('GRANT %s ON PARAMETER %s TO %s', privilege_type, parameter, name)
        || CASE WHEN bool_or(is_grantable) THEN ' WITH GRANT OPTION' ELSE '' END,
    format('REVOKE %s ON PARAMETER %s FROM %s CASCADE', privilege_type, parameter, name),
    format('the privileges on parameter %s', parname)
FROM pg_parameter_acl CROSS JOIN aclexplode(paracl) CROSS JOIN replace(quote_ident(parname), '.', '"."') AS parameter
    JOIN (SELECT oid, quote_ident(rolname) FROM pg_roles WHERE rolname !~ '^holdfast_' AND rolname <> ALL (?::text[]) AND oid <> 10
          UNION ALL SELECT 0, 'PUBLIC') AS grantees (oid, name) ON grantees.oid = grantee
GROUP BY privilege_type, parname, parameter, name ORDER BY 1
