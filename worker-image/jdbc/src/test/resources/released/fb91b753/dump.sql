-- pg_dump of what fb91b753 wrote: the row is at offset 6, and the log was truncated to offset 3.
-- Never change this file.
--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

ALTER TABLE IF EXISTS ONLY public.hamstring_rejections DROP CONSTRAINT IF EXISTS hamstring_rejections_pkey;
ALTER TABLE IF EXISTS ONLY public.hamstring_offsets DROP CONSTRAINT IF EXISTS hamstring_offsets_pkey;
DROP TABLE IF EXISTS public.hamstring_rejections;
DROP TABLE IF EXISTS public.hamstring_offsets;
DROP TABLE IF EXISTS public.booked;
-- *not* dropping schema, since initdb creates it
--
-- Name: public; Type: SCHEMA; Schema: -; Owner: postgres
--

-- *not* creating schema, since initdb creates it


ALTER SCHEMA public OWNER TO postgres;

--
-- Name: SCHEMA public; Type: COMMENT; Schema: -; Owner: postgres
--

COMMENT ON SCHEMA public IS '';


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: booked; Type: TABLE; Schema: public; Owner: postgres
--

CREATE TABLE public.booked (
    amount bigint,
    CONSTRAINT booked_amount_check CHECK ((amount >= 0))
);


ALTER TABLE public.booked OWNER TO postgres;

--
-- Name: hamstring_offsets; Type: TABLE; Schema: public; Owner: postgres
--

CREATE TABLE public.hamstring_offsets (
    group_id character varying(255) NOT NULL,
    topic_id character varying(64) NOT NULL,
    partition_number integer NOT NULL,
    topic character varying(255) NOT NULL,
    next_offset bigint NOT NULL,
    leader_epoch integer DEFAULT '-1'::integer NOT NULL,
    rewind_number bigint DEFAULT 0 NOT NULL,
    last_rejection bigint DEFAULT '-1'::integer NOT NULL
);


ALTER TABLE public.hamstring_offsets OWNER TO postgres;

--
-- Name: hamstring_rejections; Type: TABLE; Schema: public; Owner: postgres
--

CREATE TABLE public.hamstring_rejections (
    group_id character varying(255) NOT NULL,
    topic_id character varying(64) NOT NULL,
    partition_number integer NOT NULL,
    first_offset bigint NOT NULL,
    last_offset bigint NOT NULL,
    reason character varying(1000) NOT NULL
);


ALTER TABLE public.hamstring_rejections OWNER TO postgres;

--
-- Data for Name: booked; Type: TABLE DATA; Schema: public; Owner: postgres
--

COPY public.booked (amount) FROM stdin;
0
1
2
3
4
5
\.


--
-- Data for Name: hamstring_offsets; Type: TABLE DATA; Schema: public; Owner: postgres
--

COPY public.hamstring_offsets (group_id, topic_id, partition_number, topic, next_offset, leader_epoch, rewind_number, last_rejection) FROM stdin;
balances	first-id	0	payments	6	0	0	9223372036854775807
\.


--
-- Data for Name: hamstring_rejections; Type: TABLE DATA; Schema: public; Owner: postgres
--

COPY public.hamstring_rejections (group_id, topic_id, partition_number, first_offset, last_offset, reason) FROM stdin;
balances	first-id:gone	0	3	5	Kafka no longer had these offsets
\.


--
-- Name: hamstring_offsets hamstring_offsets_pkey; Type: CONSTRAINT; Schema: public; Owner: postgres
--

ALTER TABLE ONLY public.hamstring_offsets
    ADD CONSTRAINT hamstring_offsets_pkey PRIMARY KEY (group_id, topic_id, partition_number);


--
-- Name: hamstring_rejections hamstring_rejections_pkey; Type: CONSTRAINT; Schema: public; Owner: postgres
--

ALTER TABLE ONLY public.hamstring_rejections
    ADD CONSTRAINT hamstring_rejections_pkey PRIMARY KEY (group_id, topic_id, partition_number, first_offset);


--
-- Name: SCHEMA public; Type: ACL; Schema: -; Owner: postgres
--

REVOKE USAGE ON SCHEMA public FROM PUBLIC;


--
-- PostgreSQL database dump complete
--

