-- Objects that an upgrade must carry over unchanged, and that PostgreSQL stores or prints differently across versions.
DROP SCHEMA public;
CREATE SCHEMA public AUTHORIZATION app;
CREATE EXTENSION pg_stat_statements;
GRANT EXECUTE ON FUNCTION pg_current_logfile(), pg_ls_waldir() TO reader;
REVOKE SELECT ON pg_stat_statements FROM PUBLIC;
ALTER VIEW pg_stat_statements_info OWNER TO reader;
CREATE EXTENSION postgres_fdw;
CREATE SERVER remote FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host 'remote', dbname 'shop');
CREATE USER MAPPING FOR app SERVER remote OPTIONS (user 'app', password 'SECRET');
GRANT USAGE ON FOREIGN SERVER remote TO app;
CREATE FUNCTION on_ddl() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN END';
CREATE EVENT TRIGGER on_ddl ON ddl_command_end EXECUTE FUNCTION on_ddl();
ALTER EVENT TRIGGER on_ddl OWNER TO admin;

SET ROLE app;
CREATE EXTENSION citext;
CREATE EXTENSION btree_gist;
CREATE SCHEMA "Odd name";
COMMENT ON SCHEMA "Odd name" IS E'two\nlines';
ALTER DEFAULT PRIVILEGES IN SCHEMA "Odd name" GRANT ALL ON TABLES TO reader;
ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
CREATE TYPE state AS ENUM ('new', 'paid');
ALTER TYPE state ADD VALUE 'held' BEFORE 'paid';
CREATE TYPE pair AS (a int, b text);
CREATE TYPE floats AS RANGE (subtype = float8);
CREATE DOMAIN positive AS int NOT NULL DEFAULT 1 CHECK (VALUE > 0);
CREATE COLLATION plain (locale = 'C');
CREATE TEXT SEARCH CONFIGURATION words (COPY = english);
CREATE FUNCTION twice(n int) RETURNS int IMMUTABLE SET search_path = "$user", public RETURN 2 * n;
CREATE PROCEDURE nothing() LANGUAGE sql AS '';
CREATE AGGREGATE total(int) (sfunc = int4pl, stype = int, initcond = '0');
CREATE OPERATOR @@@ (function = twice, rightarg = int);

CREATE TABLE customers (
    id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    dropped int,
    mail citext NOT NULL UNIQUE DEFERRABLE INITIALLY DEFERRED,
    name text COLLATE plain,
    rank positive,
    length int GENERATED ALWAYS AS (length(name)) STORED,
    more pair,
    notes xml,
    photo bytea) WITH (fillfactor = 80, toast.autovacuum_enabled = off);
ALTER TABLE customers DROP dropped, ALTER name SET STATISTICS 50, ALTER photo SET STORAGE EXTERNAL,
    CLUSTER ON customers_pkey, ENABLE ROW LEVEL SECURITY;
INSERT INTO customers (mail, name, more, notes, photo)
SELECT n || '@example.org', E'ä\t\\.\n' || n, (n, NULL)::pair, 'text <a/>', '\x00ff' FROM generate_series(1, 50) AS n;
CREATE INDEX by_rank ON customers (twice(rank)) WHERE rank > 1;
COMMENT ON INDEX by_rank IS 'index';
COMMENT ON CONSTRAINT customers_pkey ON customers IS 'key';
COMMENT ON COLUMN customers.name IS 'column';
CREATE POLICY own ON customers TO reader USING (mail = current_user::citext);
CREATE STATISTICS related ON name, rank FROM customers;
GRANT SELECT (name), INSERT ON customers TO reader WITH GRANT OPTION;
-- The view is valid only once the primary key exists.
CREATE VIEW names WITH (security_barrier) AS SELECT id, name FROM customers GROUP BY id;

CREATE TABLE orders (id bigserial, customer int REFERENCES customers DEFERRABLE, kind text, PRIMARY KEY (id, kind))
    PARTITION BY LIST (kind);
CREATE TABLE orders_a PARTITION OF orders FOR VALUES IN ('a');
CREATE TABLE orders_b (kind text NOT NULL, customer int, id bigint NOT NULL);
ALTER TABLE orders ATTACH PARTITION orders_b DEFAULT;
CREATE INDEX ON orders (customer);
CREATE INDEX incomplete ON ONLY orders (kind);
CREATE TABLE lines (order_id bigint, kind text, n int NOT NULL, FOREIGN KEY (order_id, kind) REFERENCES orders);
CREATE UNIQUE INDEX line_number ON lines (n);
ALTER TABLE lines REPLICA IDENTITY USING INDEX line_number;
COMMENT ON CONSTRAINT lines_order_id_kind_fkey ON lines IS 'foreign key';
INSERT INTO orders (customer, kind) VALUES (1, 'a'), (2, 'b');
INSERT INTO lines VALUES (1, 'a', 1), (2, 'b', 2);
CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
CREATE TRIGGER touch BEFORE UPDATE ON orders FOR EACH ROW WHEN (OLD.id > 0) EXECUTE FUNCTION touch();
CREATE RULE quiet AS ON DELETE TO lines DO ALSO NOTIFY lines;
CREATE PUBLICATION feed FOR TABLE lines;

CREATE TABLE "Odd name"."book ings" (room int, during tstzrange, EXCLUDE USING gist (room WITH =, during WITH &&));
CREATE TABLE old_bookings (archived interval DEFAULT '1 day') INHERITS ("Odd name"."book ings");
ALTER TABLE "Odd name"."book ings" ADD price money, REPLICA IDENTITY FULL;
ALTER TABLE old_bookings REPLICA IDENTITY FULL;
INSERT INTO "Odd name"."book ings" VALUES (1, '[2026-01-01, 2026-01-02)', 1.5);
INSERT INTO old_bookings (room) VALUES (2);
CREATE TABLE no_columns ();
ALTER TABLE no_columns REPLICA IDENTITY FULL;
INSERT INTO no_columns DEFAULT VALUES;
CREATE FOREIGN TABLE far (id int OPTIONS (column_name 'key')) SERVER remote;
CREATE MATERIALIZED VIEW totals AS SELECT customer, count(*) FROM orders GROUP BY customer;
CREATE UNIQUE INDEX ON totals (customer);

-- Each built-in type as a column, an argument, a result and the base of a domain, because a version can rename it.
RESET ROLE;
CREATE SCHEMA types;
CREATE TABLE types.columns (id int PRIMARY KEY);
DO $$ DECLARE type record; BEGIN
    FOR type IN SELECT typname, oid::regtype AS name FROM pg_type
        WHERE oid < 10000 AND typtype IN ('b', 'r', 'm') AND typarray <> 0 AND typname !~ '^(reg|pg_|t?xid|aclitem|oid|tid|cid)'
    LOOP
        EXECUTE format('ALTER TABLE types.columns ADD %1$I %3$s, ADD %2$I %3$s[]; CREATE DOMAIN types.%2$I AS %3$s;
            CREATE FUNCTION types.first(%3$s[]) RETURNS %3$s LANGUAGE sql AS ''SELECT $1[1]''',
            'one_' || type.typname, 'all_' || type.typname, type.name);
    END LOOP;
END $$;
