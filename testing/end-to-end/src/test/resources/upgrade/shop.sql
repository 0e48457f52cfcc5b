-- One of each kind of object that logical replication treats specially.
CREATE EXTENSION pg_trgm;
CREATE TYPE state AS ENUM ('new', 'paid');
CREATE TABLE customers (
    id integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    name text NOT NULL,
    "system_user" json,
    search tsvector GENERATED ALWAYS AS (to_tsvector('english', name)) STORED);
CREATE INDEX ON customers USING gin (name gin_trgm_ops);
CREATE TABLE orders (
    id bigserial,
    customer integer NOT NULL REFERENCES customers,
    placed timestamptz NOT NULL DEFAULT now(),
    state state NOT NULL DEFAULT 'new',
    total double precision NOT NULL,
    PRIMARY KEY (id, state)) PARTITION BY LIST (state);
CREATE TABLE new_orders PARTITION OF orders FOR VALUES IN ('new');
CREATE TABLE paid_orders PARTITION OF orders FOR VALUES IN ('paid');

CREATE TABLE audit (order_id bigint, at timestamptz DEFAULT clock_timestamp());
CREATE TABLE old_audit () INHERITS (audit);
ALTER TABLE old_audit ADD COLUMN archived interval DEFAULT '1 day';
ALTER TABLE audit ADD COLUMN note text;
ALTER TABLE audit REPLICA IDENTITY FULL;
ALTER TABLE old_audit REPLICA IDENTITY FULL;
CREATE FUNCTION audit_order() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    INSERT INTO audit (order_id) VALUES (NEW.id);
    RETURN NULL;
END $$;
CREATE TRIGGER audit AFTER INSERT ON orders FOR EACH ROW EXECUTE FUNCTION audit_order();

INSERT INTO customers (name, "system_user") SELECT 'customer ' || n, '{"a":  1}' FROM generate_series(1, 100) AS n;
INSERT INTO orders (customer, total) SELECT n, n / 3.0 FROM generate_series(1, 100) AS n;
INSERT INTO old_audit (order_id, note) VALUES (0, E'two\nlines');

CREATE SEQUENCE invoices;
SELECT setval('invoices', 5000, false);

CREATE MATERIALIZED VIEW totals AS SELECT customer, count(*) AS orders FROM orders GROUP BY customer;
CREATE UNIQUE INDEX ON totals (customer);
CREATE MATERIALIZED VIEW grand_total AS SELECT sum(orders) AS orders FROM totals;
CREATE MATERIALIZED VIEW local_day AS SELECT '2026-01-02 03:00Z'::timestamptz::date AS day;
CREATE MATERIALIZED VIEW never_filled AS SELECT 1 AS one WITH NO DATA;
