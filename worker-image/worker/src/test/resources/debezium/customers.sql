CREATE TYPE mood AS ENUM ('calm', 'in a hurry');
CREATE TABLE customers (
  id integer PRIMARY KEY, small smallint, big bigint, price numeric(12, 2), exact numeric,
  ratio real, weight double precision, active boolean, story text, name varchar(40),
  code char(4), token uuid, born date, wakes time, seen timestamp, seen_millis timestamp(3), paid timestamptz,
  pause interval, photo bytea, raw json, settings jsonb, address inet, mood mood, tags text[], "order" integer[],
  level integer DEFAULT 7);

-- Text that is too long and too irregular to stay within its row.
CREATE FUNCTION long_text(n integer) RETURNS text LANGUAGE sql
RETURN (SELECT string_agg(md5(n || '-' || part), '') FROM generate_series(1, 200) AS part);

-- Adds 36 rows behind an ID: usual ones, and those with NULLs, empty values and extremes.
CREATE PROCEDURE add_customers(behind integer) LANGUAGE sql AS $$
  INSERT INTO customers
  SELECT n, -n, 9007199254740993 + n, n * 1.25, n / 7.0, n / 3.0, n / 9.0, n % 2 = 0, long_text(n), 'Zoë '' "漢" \ %s ' || n,
    'ab', md5(n::text)::uuid, date '1969-12-15' + n, time '03:04:05.000678', timestamp '2026-03-29 02:30:00.123456',
    timestamp '1969-12-31 23:59:59.999', timestamptz '2026-01-02 03:04:05.678901+05:30',
    interval '1 year 2 months 3 days 04:05:06.789', convert_to(long_text(n), 'UTF8'), '{"b": 1,  "a": 1.50}',
    jsonb_build_object('text', long_text(n), 'none', NULL), '192.0.2.1/24', 'in a hurry',
    ARRAY['a,b', NULL, 'NULL', '"{}"', long_text(n)], ARRAY[n, NULL, -1]
  FROM generate_series(behind + 1, behind + 32) AS n;
  INSERT INTO customers (id, level) VALUES (behind + 33, NULL);
  INSERT INTO customers (id, story, photo, raw, settings, tags, "order", pause, wakes, exact)
  VALUES (behind + 34, '', '', '"123"', 'null', '{}', '{}', '0', '00:00', 0.000000000000000000010);
  INSERT INTO customers (id, big, exact, ratio, weight, born, seen, seen_millis, paid, pause, photo) VALUES
    (behind + 35, 9223372036854775807, 'NaN', 'NaN', 'Infinity', 'infinity', 'infinity', 'infinity', 'infinity', '100 hours', '\x00ff'),
    (behind + 36, -9223372036854775808, 1e40, 1e-30, -1e300, '-infinity', '-infinity', '-infinity', '-infinity', '-1 day -0.5 seconds', '\x5c');
$$;
