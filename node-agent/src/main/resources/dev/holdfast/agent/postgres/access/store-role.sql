-- Creates the role of the control services in the store's database, and gives it the tables that they created as the
-- superuser. The agent and the image's single-server store both run this. It must contain no empty line.
DO $$
DECLARE
    relation regclass;
BEGIN
    IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'holdfast_store') THEN
        CREATE ROLE holdfast_store LOGIN;
    END IF;
    GRANT USAGE, CREATE ON SCHEMA public TO holdfast_store;
    -- The services read pg_stat_replication to find the node that can commit.
    GRANT pg_read_all_stats TO holdfast_store;
    FOR relation IN SELECT oid FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind = 'r' LOOP
        EXECUTE format('ALTER TABLE %s OWNER TO holdfast_store', relation);
    END LOOP;
END
$$;
