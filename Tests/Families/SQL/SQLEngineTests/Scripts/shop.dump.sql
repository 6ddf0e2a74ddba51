--
-- PostgreSQL database dump
--

\restrict key

-- Dumped from database version 15.20 (Debian 15.20-0+deb12u1)
-- Dumped by pg_dump version 15.20 (Debian 15.20-0+deb12u1)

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

--
-- Name: shop; Type: SCHEMA; Schema: -; Owner: postgres
--

CREATE SCHEMA shop;


ALTER SCHEMA shop OWNER TO postgres;

--
-- Name: SCHEMA shop; Type: COMMENT; Schema: -; Owner: postgres
--

COMMENT ON SCHEMA shop IS 'the shop';


--
-- Name: mail; Type: DOMAIN; Schema: shop; Owner: postgres
--

CREATE DOMAIN shop.mail AS text
	CONSTRAINT mail_check CHECK ((VALUE ~ '@'::text));


ALTER DOMAIN shop.mail OWNER TO postgres;

--
-- Name: place; Type: TYPE; Schema: shop; Owner: postgres
--

CREATE TYPE shop.place AS (
	street text,
	town text
);


ALTER TYPE shop.place OWNER TO postgres;

--
-- Name: state; Type: TYPE; Schema: shop; Owner: postgres
--

CREATE TYPE shop.state AS ENUM (
    'new',
    'paid',
    'sent'
);


ALTER TYPE shop.state OWNER TO postgres;

--
-- Name: count_orders(integer); Type: FUNCTION; Schema: shop; Owner: postgres
--

CREATE FUNCTION shop.count_orders(c integer) RETURNS bigint
    LANGUAGE sql STABLE
    AS $$ SELECT count(*) FROM shop.orders WHERE customer = c $$;


ALTER FUNCTION shop.count_orders(c integer) OWNER TO postgres;

--
-- Name: touch(); Type: FUNCTION; Schema: shop; Owner: postgres
--

CREATE FUNCTION shop.touch() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN NEW.note := coalesce(NEW.note, '') || '!'; RETURN NEW; END $$;


ALTER FUNCTION shop.touch() OWNER TO postgres;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: customer; Type: TABLE; Schema: shop; Owner: postgres
--

CREATE TABLE shop.customer (
    id integer NOT NULL,
    name character varying(40) NOT NULL,
    email shop.mail,
    home shop.place,
    born date,
    note text DEFAULT 'none'::text,
    tags text[] DEFAULT '{}'::text[],
    data jsonb
);


ALTER TABLE shop.customer OWNER TO postgres;

--
-- Name: orders; Type: TABLE; Schema: shop; Owner: postgres
--

CREATE TABLE shop.orders (
    id bigint NOT NULL,
    customer integer NOT NULL,
    at timestamp with time zone DEFAULT now(),
    state shop.state DEFAULT 'new'::shop.state,
    total numeric(10,2),
    tax numeric(10,2) GENERATED ALWAYS AS ((total * 0.2)) STORED,
    CONSTRAINT orders_total_check CHECK ((total >= (0)::numeric))
);


ALTER TABLE shop.orders OWNER TO postgres;

--
-- Name: TABLE orders; Type: COMMENT; Schema: shop; Owner: postgres
--

COMMENT ON TABLE shop.orders IS 'what was ordered';


--
-- Name: COLUMN orders.total; Type: COMMENT; Schema: shop; Owner: postgres
--

COMMENT ON COLUMN shop.orders.total IS 'with tax';


--
-- Name: totals; Type: VIEW; Schema: shop; Owner: postgres
--

CREATE VIEW shop.totals AS
 SELECT c.name,
    sum(o.total) AS total
   FROM (shop.customer c
     LEFT JOIN shop.orders o ON ((o.customer = c.id)))
  GROUP BY c.name;


ALTER TABLE shop.totals OWNER TO postgres;

--
-- Name: cached; Type: MATERIALIZED VIEW; Schema: shop; Owner: postgres
--

CREATE MATERIALIZED VIEW shop.cached AS
 SELECT totals.name,
    totals.total
   FROM shop.totals
  WITH NO DATA;


ALTER TABLE shop.cached OWNER TO postgres;

--
-- Name: customer_id_seq; Type: SEQUENCE; Schema: shop; Owner: postgres
--

CREATE SEQUENCE shop.customer_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER TABLE shop.customer_id_seq OWNER TO postgres;

--
-- Name: customer_id_seq; Type: SEQUENCE OWNED BY; Schema: shop; Owner: postgres
--

ALTER SEQUENCE shop.customer_id_seq OWNED BY shop.customer.id;


--
-- Name: event; Type: TABLE; Schema: shop; Owner: postgres
--

CREATE TABLE shop.event (
    id integer,
    day date NOT NULL,
    what text
)
PARTITION BY RANGE (day);


ALTER TABLE shop.event OWNER TO postgres;

--
-- Name: event_1; Type: TABLE; Schema: shop; Owner: postgres
--

CREATE TABLE shop.event_1 (
    id integer,
    day date NOT NULL,
    what text
);


ALTER TABLE shop.event_1 OWNER TO postgres;

--
-- Name: event_rest; Type: TABLE; Schema: shop; Owner: postgres
--

CREATE TABLE shop.event_rest (
    id integer,
    day date NOT NULL,
    what text
);


ALTER TABLE shop.event_rest OWNER TO postgres;

--
-- Name: numbers; Type: SEQUENCE; Schema: shop; Owner: postgres
--

CREATE SEQUENCE shop.numbers
    START WITH 100
    INCREMENT BY 5
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER TABLE shop.numbers OWNER TO postgres;

--
-- Name: orders_id_seq; Type: SEQUENCE; Schema: shop; Owner: postgres
--

ALTER TABLE shop.orders ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME shop.orders_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: event_1; Type: TABLE ATTACH; Schema: shop; Owner: postgres
--

ALTER TABLE ONLY shop.event ATTACH PARTITION shop.event_1 FOR VALUES FROM ('2024-01-01') TO ('2025-01-01');


--
-- Name: event_rest; Type: TABLE ATTACH; Schema: shop; Owner: postgres
--

ALTER TABLE ONLY shop.event ATTACH PARTITION shop.event_rest DEFAULT;


--
-- Name: customer id; Type: DEFAULT; Schema: shop; Owner: postgres
--

ALTER TABLE ONLY shop.customer ALTER COLUMN id SET DEFAULT nextval('shop.customer_id_seq'::regclass);


--
-- Data for Name: customer; Type: TABLE DATA; Schema: shop; Owner: postgres
--

COPY shop.customer (id, name, email, home, born, note, tags, data) FROM stdin;
1	Name 1	u1@x.org	("Way 1","To\twn\\\\")	1990-01-02	none	{a,"b \\"c\\"",NULL}	{"n": 1, "s": "ä"}
2	Name 2	u2@x.org	("Way 2","To\twn\\\\")	1990-01-03	none	{a,"b \\"c\\"",NULL}	{"n": 2, "s": "ä"}
3	Name 3	u3@x.org	("Way 3","To\twn\\\\")	1990-01-04	none	{a,"b \\"c\\"",NULL}	{"n": 3, "s": "ä"}
4	Name 4	u4@x.org	("Way 4","To\twn\\\\")	1990-01-05	none	{a,"b \\"c\\"",NULL}	{"n": 4, "s": "ä"}
5	Name 5	u5@x.org	("Way 5","To\twn\\\\")	1990-01-06	none	{a,"b \\"c\\"",NULL}	{"n": 5, "s": "ä"}
6	Name 6	u6@x.org	("Way 6","To\twn\\\\")	1990-01-07	none	{a,"b \\"c\\"",NULL}	{"n": 6, "s": "ä"}
7	Name 7	u7@x.org	("Way 7","To\twn\\\\")	1990-01-08	none	{a,"b \\"c\\"",NULL}	{"n": 7, "s": "ä"}
8	Name 8	u8@x.org	("Way 8","To\twn\\\\")	1990-01-09	none	{a,"b \\"c\\"",NULL}	{"n": 8, "s": "ä"}
9	Name 9	u9@x.org	("Way 9","To\twn\\\\")	1990-01-10	none	{a,"b \\"c\\"",NULL}	{"n": 9, "s": "ä"}
10	Name 10	u10@x.org	("Way 10","To\twn\\\\")	1990-01-11	none	{a,"b \\"c\\"",NULL}	{"n": 10, "s": "ä"}
11	Name 11	u11@x.org	("Way 11","To\twn\\\\")	1990-01-12	none	{a,"b \\"c\\"",NULL}	{"n": 11, "s": "ä"}
12	Name 12	u12@x.org	("Way 12","To\twn\\\\")	1990-01-13	none	{a,"b \\"c\\"",NULL}	{"n": 12, "s": "ä"}
13	Name 13	u13@x.org	("Way 13","To\twn\\\\")	1990-01-14	none	{a,"b \\"c\\"",NULL}	{"n": 13, "s": "ä"}
14	Name 14	u14@x.org	("Way 14","To\twn\\\\")	1990-01-15	none	{a,"b \\"c\\"",NULL}	{"n": 14, "s": "ä"}
15	Name 15	u15@x.org	("Way 15","To\twn\\\\")	1990-01-16	none	{a,"b \\"c\\"",NULL}	{"n": 15, "s": "ä"}
16	Name 16	u16@x.org	("Way 16","To\twn\\\\")	1990-01-17	none	{a,"b \\"c\\"",NULL}	{"n": 16, "s": "ä"}
17	Name 17	u17@x.org	("Way 17","To\twn\\\\")	1990-01-18	none	{a,"b \\"c\\"",NULL}	{"n": 17, "s": "ä"}
18	Name 18	u18@x.org	("Way 18","To\twn\\\\")	1990-01-19	none	{a,"b \\"c\\"",NULL}	{"n": 18, "s": "ä"}
19	Name 19	u19@x.org	("Way 19","To\twn\\\\")	1990-01-20	none	{a,"b \\"c\\"",NULL}	{"n": 19, "s": "ä"}
20	Name 20	u20@x.org	("Way 20","To\twn\\\\")	1990-01-21	none	{a,"b \\"c\\"",NULL}	{"n": 20, "s": "ä"}
21	Name 21	u21@x.org	("Way 21","To\twn\\\\")	1990-01-22	none	{a,"b \\"c\\"",NULL}	{"n": 21, "s": "ä"}
22	Name 22	u22@x.org	("Way 22","To\twn\\\\")	1990-01-23	none	{a,"b \\"c\\"",NULL}	{"n": 22, "s": "ä"}
23	Name 23	u23@x.org	("Way 23","To\twn\\\\")	1990-01-24	none	{a,"b \\"c\\"",NULL}	{"n": 23, "s": "ä"}
24	Name 24	u24@x.org	("Way 24","To\twn\\\\")	1990-01-25	none	{a,"b \\"c\\"",NULL}	{"n": 24, "s": "ä"}
25	Name 25	u25@x.org	("Way 25","To\twn\\\\")	1990-01-26	none	{a,"b \\"c\\"",NULL}	{"n": 25, "s": "ä"}
26	Name 26	u26@x.org	("Way 26","To\twn\\\\")	1990-01-27	none	{a,"b \\"c\\"",NULL}	{"n": 26, "s": "ä"}
27	Name 27	u27@x.org	("Way 27","To\twn\\\\")	1990-01-28	none	{a,"b \\"c\\"",NULL}	{"n": 27, "s": "ä"}
28	Name 28	u28@x.org	("Way 28","To\twn\\\\")	1990-01-29	none	{a,"b \\"c\\"",NULL}	{"n": 28, "s": "ä"}
29	Name 29	u29@x.org	("Way 29","To\twn\\\\")	1990-01-30	none	{a,"b \\"c\\"",NULL}	{"n": 29, "s": "ä"}
30	Name 30	u30@x.org	("Way 30","To\twn\\\\")	1990-01-31	none	{a,"b \\"c\\"",NULL}	{"n": 30, "s": "ä"}
31	Name 31	u31@x.org	("Way 31","To\twn\\\\")	1990-02-01	none	{a,"b \\"c\\"",NULL}	{"n": 31, "s": "ä"}
32	Name 32	u32@x.org	("Way 32","To\twn\\\\")	1990-02-02	none	{a,"b \\"c\\"",NULL}	{"n": 32, "s": "ä"}
33	Name 33	u33@x.org	("Way 33","To\twn\\\\")	1990-02-03	none	{a,"b \\"c\\"",NULL}	{"n": 33, "s": "ä"}
34	Name 34	u34@x.org	("Way 34","To\twn\\\\")	1990-02-04	none	{a,"b \\"c\\"",NULL}	{"n": 34, "s": "ä"}
35	Name 35	u35@x.org	("Way 35","To\twn\\\\")	1990-02-05	none	{a,"b \\"c\\"",NULL}	{"n": 35, "s": "ä"}
36	Name 36	u36@x.org	("Way 36","To\twn\\\\")	1990-02-06	none	{a,"b \\"c\\"",NULL}	{"n": 36, "s": "ä"}
37	Name 37	u37@x.org	("Way 37","To\twn\\\\")	1990-02-07	none	{a,"b \\"c\\"",NULL}	{"n": 37, "s": "ä"}
38	Name 38	u38@x.org	("Way 38","To\twn\\\\")	1990-02-08	none	{a,"b \\"c\\"",NULL}	{"n": 38, "s": "ä"}
39	Name 39	u39@x.org	("Way 39","To\twn\\\\")	1990-02-09	none	{a,"b \\"c\\"",NULL}	{"n": 39, "s": "ä"}
40	Name 40	u40@x.org	("Way 40","To\twn\\\\")	1990-02-10	none	{a,"b \\"c\\"",NULL}	{"n": 40, "s": "ä"}
41	Name 41	u41@x.org	("Way 41","To\twn\\\\")	1990-02-11	none	{a,"b \\"c\\"",NULL}	{"n": 41, "s": "ä"}
42	Name 42	u42@x.org	("Way 42","To\twn\\\\")	1990-02-12	none	{a,"b \\"c\\"",NULL}	{"n": 42, "s": "ä"}
43	Name 43	u43@x.org	("Way 43","To\twn\\\\")	1990-02-13	none	{a,"b \\"c\\"",NULL}	{"n": 43, "s": "ä"}
44	Name 44	u44@x.org	("Way 44","To\twn\\\\")	1990-02-14	none	{a,"b \\"c\\"",NULL}	{"n": 44, "s": "ä"}
45	Name 45	u45@x.org	("Way 45","To\twn\\\\")	1990-02-15	none	{a,"b \\"c\\"",NULL}	{"n": 45, "s": "ä"}
46	Name 46	u46@x.org	("Way 46","To\twn\\\\")	1990-02-16	none	{a,"b \\"c\\"",NULL}	{"n": 46, "s": "ä"}
47	Name 47	u47@x.org	("Way 47","To\twn\\\\")	1990-02-17	none	{a,"b \\"c\\"",NULL}	{"n": 47, "s": "ä"}
48	Name 48	u48@x.org	("Way 48","To\twn\\\\")	1990-02-18	none	{a,"b \\"c\\"",NULL}	{"n": 48, "s": "ä"}
49	Name 49	u49@x.org	("Way 49","To\twn\\\\")	1990-02-19	none	{a,"b \\"c\\"",NULL}	{"n": 49, "s": "ä"}
50	Name 50	u50@x.org	("Way 50","To\twn\\\\")	1990-02-20	none	{a,"b \\"c\\"",NULL}	{"n": 50, "s": "ä"}
\.


--
-- Data for Name: event_1; Type: TABLE DATA; Schema: shop; Owner: postgres
--

COPY shop.event_1 (id, day, what) FROM stdin;
31	2024-01-04	line\nbreak
32	2024-01-11	line\nbreak
33	2024-01-18	line\nbreak
34	2024-01-25	line\nbreak
35	2024-02-01	line\nbreak
36	2024-02-08	line\nbreak
37	2024-02-15	line\nbreak
38	2024-02-22	line\nbreak
39	2024-02-29	line\nbreak
40	2024-03-07	line\nbreak
41	2024-03-14	line\nbreak
42	2024-03-21	line\nbreak
43	2024-03-28	line\nbreak
44	2024-04-04	line\nbreak
45	2024-04-11	line\nbreak
46	2024-04-18	line\nbreak
47	2024-04-25	line\nbreak
48	2024-05-02	line\nbreak
49	2024-05-09	line\nbreak
50	2024-05-16	line\nbreak
51	2024-05-23	line\nbreak
52	2024-05-30	line\nbreak
53	2024-06-06	line\nbreak
54	2024-06-13	line\nbreak
55	2024-06-20	line\nbreak
56	2024-06-27	line\nbreak
57	2024-07-04	line\nbreak
58	2024-07-11	line\nbreak
59	2024-07-18	line\nbreak
60	2024-07-25	line\nbreak
61	2024-08-01	line\nbreak
62	2024-08-08	line\nbreak
63	2024-08-15	line\nbreak
64	2024-08-22	line\nbreak
65	2024-08-29	line\nbreak
66	2024-09-05	line\nbreak
67	2024-09-12	line\nbreak
68	2024-09-19	line\nbreak
69	2024-09-26	line\nbreak
70	2024-10-03	line\nbreak
71	2024-10-10	line\nbreak
72	2024-10-17	line\nbreak
73	2024-10-24	line\nbreak
74	2024-10-31	line\nbreak
75	2024-11-07	line\nbreak
76	2024-11-14	line\nbreak
77	2024-11-21	line\nbreak
78	2024-11-28	line\nbreak
79	2024-12-05	line\nbreak
80	2024-12-12	line\nbreak
81	2024-12-19	line\nbreak
82	2024-12-26	line\nbreak
\.


--
-- Data for Name: event_rest; Type: TABLE DATA; Schema: shop; Owner: postgres
--

COPY shop.event_rest (id, day, what) FROM stdin;
1	2023-06-08	line\nbreak
2	2023-06-15	line\nbreak
3	2023-06-22	line\nbreak
4	2023-06-29	line\nbreak
5	2023-07-06	line\nbreak
6	2023-07-13	line\nbreak
7	2023-07-20	line\nbreak
8	2023-07-27	line\nbreak
9	2023-08-03	line\nbreak
10	2023-08-10	line\nbreak
11	2023-08-17	line\nbreak
12	2023-08-24	line\nbreak
13	2023-08-31	line\nbreak
14	2023-09-07	line\nbreak
15	2023-09-14	line\nbreak
16	2023-09-21	line\nbreak
17	2023-09-28	line\nbreak
18	2023-10-05	line\nbreak
19	2023-10-12	line\nbreak
20	2023-10-19	line\nbreak
21	2023-10-26	line\nbreak
22	2023-11-02	line\nbreak
23	2023-11-09	line\nbreak
24	2023-11-16	line\nbreak
25	2023-11-23	line\nbreak
26	2023-11-30	line\nbreak
27	2023-12-07	line\nbreak
28	2023-12-14	line\nbreak
29	2023-12-21	line\nbreak
30	2023-12-28	line\nbreak
83	2025-01-02	line\nbreak
84	2025-01-09	line\nbreak
85	2025-01-16	line\nbreak
86	2025-01-23	line\nbreak
87	2025-01-30	line\nbreak
88	2025-02-06	line\nbreak
89	2025-02-13	line\nbreak
90	2025-02-20	line\nbreak
91	2025-02-27	line\nbreak
92	2025-03-06	line\nbreak
93	2025-03-13	line\nbreak
94	2025-03-20	line\nbreak
95	2025-03-27	line\nbreak
96	2025-04-03	line\nbreak
97	2025-04-10	line\nbreak
98	2025-04-17	line\nbreak
99	2025-04-24	line\nbreak
100	2025-05-01	line\nbreak
\.


--
-- Data for Name: orders; Type: TABLE DATA; Schema: shop; Owner: postgres
--

COPY shop.orders (id, customer, at, state, total) FROM stdin;
1	2	2024-05-05 12:00:00+00	paid	1.50
2	3	2024-05-05 12:00:00+00	sent	3.00
3	4	2024-05-05 12:00:00+00	new	4.50
4	5	2024-05-05 12:00:00+00	paid	6.00
5	6	2024-05-05 12:00:00+00	sent	7.50
6	7	2024-05-05 12:00:00+00	new	9.00
7	8	2024-05-05 12:00:00+00	paid	10.50
8	9	2024-05-05 12:00:00+00	sent	12.00
9	10	2024-05-05 12:00:00+00	new	13.50
10	11	2024-05-05 12:00:00+00	paid	15.00
11	12	2024-05-05 12:00:00+00	sent	16.50
12	13	2024-05-05 12:00:00+00	new	18.00
13	14	2024-05-05 12:00:00+00	paid	19.50
14	15	2024-05-05 12:00:00+00	sent	21.00
15	16	2024-05-05 12:00:00+00	new	22.50
16	17	2024-05-05 12:00:00+00	paid	24.00
17	18	2024-05-05 12:00:00+00	sent	25.50
18	19	2024-05-05 12:00:00+00	new	27.00
19	20	2024-05-05 12:00:00+00	paid	28.50
20	21	2024-05-05 12:00:00+00	sent	30.00
21	22	2024-05-05 12:00:00+00	new	31.50
22	23	2024-05-05 12:00:00+00	paid	33.00
23	24	2024-05-05 12:00:00+00	sent	34.50
24	25	2024-05-05 12:00:00+00	new	36.00
25	26	2024-05-05 12:00:00+00	paid	37.50
26	27	2024-05-05 12:00:00+00	sent	39.00
27	28	2024-05-05 12:00:00+00	new	40.50
28	29	2024-05-05 12:00:00+00	paid	42.00
29	30	2024-05-05 12:00:00+00	sent	43.50
30	31	2024-05-05 12:00:00+00	new	45.00
31	32	2024-05-05 12:00:00+00	paid	46.50
32	33	2024-05-05 12:00:00+00	sent	48.00
33	34	2024-05-05 12:00:00+00	new	49.50
34	35	2024-05-05 12:00:00+00	paid	51.00
35	36	2024-05-05 12:00:00+00	sent	52.50
36	37	2024-05-05 12:00:00+00	new	54.00
37	38	2024-05-05 12:00:00+00	paid	55.50
38	39	2024-05-05 12:00:00+00	sent	57.00
39	40	2024-05-05 12:00:00+00	new	58.50
40	41	2024-05-05 12:00:00+00	paid	60.00
41	42	2024-05-05 12:00:00+00	sent	61.50
42	43	2024-05-05 12:00:00+00	new	63.00
43	44	2024-05-05 12:00:00+00	paid	64.50
44	45	2024-05-05 12:00:00+00	sent	66.00
45	46	2024-05-05 12:00:00+00	new	67.50
46	47	2024-05-05 12:00:00+00	paid	69.00
47	48	2024-05-05 12:00:00+00	sent	70.50
48	49	2024-05-05 12:00:00+00	new	72.00
49	50	2024-05-05 12:00:00+00	paid	73.50
50	1	2024-05-05 12:00:00+00	sent	75.00
51	2	2024-05-05 12:00:00+00	new	76.50
52	3	2024-05-05 12:00:00+00	paid	78.00
53	4	2024-05-05 12:00:00+00	sent	79.50
54	5	2024-05-05 12:00:00+00	new	81.00
55	6	2024-05-05 12:00:00+00	paid	82.50
56	7	2024-05-05 12:00:00+00	sent	84.00
57	8	2024-05-05 12:00:00+00	new	85.50
58	9	2024-05-05 12:00:00+00	paid	87.00
59	10	2024-05-05 12:00:00+00	sent	88.50
60	11	2024-05-05 12:00:00+00	new	90.00
61	12	2024-05-05 12:00:00+00	paid	91.50
62	13	2024-05-05 12:00:00+00	sent	93.00
63	14	2024-05-05 12:00:00+00	new	94.50
64	15	2024-05-05 12:00:00+00	paid	96.00
65	16	2024-05-05 12:00:00+00	sent	97.50
66	17	2024-05-05 12:00:00+00	new	99.00
67	18	2024-05-05 12:00:00+00	paid	100.50
68	19	2024-05-05 12:00:00+00	sent	102.00
69	20	2024-05-05 12:00:00+00	new	103.50
70	21	2024-05-05 12:00:00+00	paid	105.00
71	22	2024-05-05 12:00:00+00	sent	106.50
72	23	2024-05-05 12:00:00+00	new	108.00
73	24	2024-05-05 12:00:00+00	paid	109.50
74	25	2024-05-05 12:00:00+00	sent	111.00
75	26	2024-05-05 12:00:00+00	new	112.50
76	27	2024-05-05 12:00:00+00	paid	114.00
77	28	2024-05-05 12:00:00+00	sent	115.50
78	29	2024-05-05 12:00:00+00	new	117.00
79	30	2024-05-05 12:00:00+00	paid	118.50
80	31	2024-05-05 12:00:00+00	sent	120.00
81	32	2024-05-05 12:00:00+00	new	121.50
82	33	2024-05-05 12:00:00+00	paid	123.00
83	34	2024-05-05 12:00:00+00	sent	124.50
84	35	2024-05-05 12:00:00+00	new	126.00
85	36	2024-05-05 12:00:00+00	paid	127.50
86	37	2024-05-05 12:00:00+00	sent	129.00
87	38	2024-05-05 12:00:00+00	new	130.50
88	39	2024-05-05 12:00:00+00	paid	132.00
89	40	2024-05-05 12:00:00+00	sent	133.50
90	41	2024-05-05 12:00:00+00	new	135.00
91	42	2024-05-05 12:00:00+00	paid	136.50
92	43	2024-05-05 12:00:00+00	sent	138.00
93	44	2024-05-05 12:00:00+00	new	139.50
94	45	2024-05-05 12:00:00+00	paid	141.00
95	46	2024-05-05 12:00:00+00	sent	142.50
96	47	2024-05-05 12:00:00+00	new	144.00
97	48	2024-05-05 12:00:00+00	paid	145.50
98	49	2024-05-05 12:00:00+00	sent	147.00
99	50	2024-05-05 12:00:00+00	new	148.50
100	1	2024-05-05 12:00:00+00	paid	150.00
101	2	2024-05-05 12:00:00+00	sent	151.50
102	3	2024-05-05 12:00:00+00	new	153.00
103	4	2024-05-05 12:00:00+00	paid	154.50
104	5	2024-05-05 12:00:00+00	sent	156.00
105	6	2024-05-05 12:00:00+00	new	157.50
106	7	2024-05-05 12:00:00+00	paid	159.00
107	8	2024-05-05 12:00:00+00	sent	160.50
108	9	2024-05-05 12:00:00+00	new	162.00
109	10	2024-05-05 12:00:00+00	paid	163.50
110	11	2024-05-05 12:00:00+00	sent	165.00
111	12	2024-05-05 12:00:00+00	new	166.50
112	13	2024-05-05 12:00:00+00	paid	168.00
113	14	2024-05-05 12:00:00+00	sent	169.50
114	15	2024-05-05 12:00:00+00	new	171.00
115	16	2024-05-05 12:00:00+00	paid	172.50
116	17	2024-05-05 12:00:00+00	sent	174.00
117	18	2024-05-05 12:00:00+00	new	175.50
118	19	2024-05-05 12:00:00+00	paid	177.00
119	20	2024-05-05 12:00:00+00	sent	178.50
120	21	2024-05-05 12:00:00+00	new	180.00
121	22	2024-05-05 12:00:00+00	paid	181.50
122	23	2024-05-05 12:00:00+00	sent	183.00
123	24	2024-05-05 12:00:00+00	new	184.50
124	25	2024-05-05 12:00:00+00	paid	186.00
125	26	2024-05-05 12:00:00+00	sent	187.50
126	27	2024-05-05 12:00:00+00	new	189.00
127	28	2024-05-05 12:00:00+00	paid	190.50
128	29	2024-05-05 12:00:00+00	sent	192.00
129	30	2024-05-05 12:00:00+00	new	193.50
130	31	2024-05-05 12:00:00+00	paid	195.00
131	32	2024-05-05 12:00:00+00	sent	196.50
132	33	2024-05-05 12:00:00+00	new	198.00
133	34	2024-05-05 12:00:00+00	paid	199.50
134	35	2024-05-05 12:00:00+00	sent	201.00
135	36	2024-05-05 12:00:00+00	new	202.50
136	37	2024-05-05 12:00:00+00	paid	204.00
137	38	2024-05-05 12:00:00+00	sent	205.50
138	39	2024-05-05 12:00:00+00	new	207.00
139	40	2024-05-05 12:00:00+00	paid	208.50
140	41	2024-05-05 12:00:00+00	sent	210.00
141	42	2024-05-05 12:00:00+00	new	211.50
142	43	2024-05-05 12:00:00+00	paid	213.00
143	44	2024-05-05 12:00:00+00	sent	214.50
144	45	2024-05-05 12:00:00+00	new	216.00
145	46	2024-05-05 12:00:00+00	paid	217.50
146	47	2024-05-05 12:00:00+00	sent	219.00
147	48	2024-05-05 12:00:00+00	new	220.50
148	49	2024-05-05 12:00:00+00	paid	222.00
149	50	2024-05-05 12:00:00+00	sent	223.50
150	1	2024-05-05 12:00:00+00	new	225.00
151	2	2024-05-05 12:00:00+00	paid	226.50
152	3	2024-05-05 12:00:00+00	sent	228.00
153	4	2024-05-05 12:00:00+00	new	229.50
154	5	2024-05-05 12:00:00+00	paid	231.00
155	6	2024-05-05 12:00:00+00	sent	232.50
156	7	2024-05-05 12:00:00+00	new	234.00
157	8	2024-05-05 12:00:00+00	paid	235.50
158	9	2024-05-05 12:00:00+00	sent	237.00
159	10	2024-05-05 12:00:00+00	new	238.50
160	11	2024-05-05 12:00:00+00	paid	240.00
161	12	2024-05-05 12:00:00+00	sent	241.50
162	13	2024-05-05 12:00:00+00	new	243.00
163	14	2024-05-05 12:00:00+00	paid	244.50
164	15	2024-05-05 12:00:00+00	sent	246.00
165	16	2024-05-05 12:00:00+00	new	247.50
166	17	2024-05-05 12:00:00+00	paid	249.00
167	18	2024-05-05 12:00:00+00	sent	250.50
168	19	2024-05-05 12:00:00+00	new	252.00
169	20	2024-05-05 12:00:00+00	paid	253.50
170	21	2024-05-05 12:00:00+00	sent	255.00
171	22	2024-05-05 12:00:00+00	new	256.50
172	23	2024-05-05 12:00:00+00	paid	258.00
173	24	2024-05-05 12:00:00+00	sent	259.50
174	25	2024-05-05 12:00:00+00	new	261.00
175	26	2024-05-05 12:00:00+00	paid	262.50
176	27	2024-05-05 12:00:00+00	sent	264.00
177	28	2024-05-05 12:00:00+00	new	265.50
178	29	2024-05-05 12:00:00+00	paid	267.00
179	30	2024-05-05 12:00:00+00	sent	268.50
180	31	2024-05-05 12:00:00+00	new	270.00
181	32	2024-05-05 12:00:00+00	paid	271.50
182	33	2024-05-05 12:00:00+00	sent	273.00
183	34	2024-05-05 12:00:00+00	new	274.50
184	35	2024-05-05 12:00:00+00	paid	276.00
185	36	2024-05-05 12:00:00+00	sent	277.50
186	37	2024-05-05 12:00:00+00	new	279.00
187	38	2024-05-05 12:00:00+00	paid	280.50
188	39	2024-05-05 12:00:00+00	sent	282.00
189	40	2024-05-05 12:00:00+00	new	283.50
190	41	2024-05-05 12:00:00+00	paid	285.00
191	42	2024-05-05 12:00:00+00	sent	286.50
192	43	2024-05-05 12:00:00+00	new	288.00
193	44	2024-05-05 12:00:00+00	paid	289.50
194	45	2024-05-05 12:00:00+00	sent	291.00
195	46	2024-05-05 12:00:00+00	new	292.50
196	47	2024-05-05 12:00:00+00	paid	294.00
197	48	2024-05-05 12:00:00+00	sent	295.50
198	49	2024-05-05 12:00:00+00	new	297.00
199	50	2024-05-05 12:00:00+00	paid	298.50
200	1	2024-05-05 12:00:00+00	sent	300.00
\.


--
-- Name: customer_id_seq; Type: SEQUENCE SET; Schema: shop; Owner: postgres
--

SELECT pg_catalog.setval('shop.customer_id_seq', 50, true);


--
-- Name: numbers; Type: SEQUENCE SET; Schema: shop; Owner: postgres
--

SELECT pg_catalog.setval('shop.numbers', 100, true);


--
-- Name: orders_id_seq; Type: SEQUENCE SET; Schema: shop; Owner: postgres
--

SELECT pg_catalog.setval('shop.orders_id_seq', 200, true);


--
-- Name: customer customer_email_key; Type: CONSTRAINT; Schema: shop; Owner: postgres
--

ALTER TABLE ONLY shop.customer
    ADD CONSTRAINT customer_email_key UNIQUE (email);


--
-- Name: customer customer_pkey; Type: CONSTRAINT; Schema: shop; Owner: postgres
--

ALTER TABLE ONLY shop.customer
    ADD CONSTRAINT customer_pkey PRIMARY KEY (id);


--
-- Name: orders orders_pkey; Type: CONSTRAINT; Schema: shop; Owner: postgres
--

ALTER TABLE ONLY shop.orders
    ADD CONSTRAINT orders_pkey PRIMARY KEY (id);


--
-- Name: customer_lower; Type: INDEX; Schema: shop; Owner: postgres
--

CREATE INDEX customer_lower ON shop.customer USING btree (lower((name)::text), born DESC NULLS LAST);


--
-- Name: event_what; Type: INDEX; Schema: shop; Owner: postgres
--

CREATE INDEX event_what ON ONLY shop.event USING btree (what);


--
-- Name: event_1_what_idx; Type: INDEX; Schema: shop; Owner: postgres
--

CREATE INDEX event_1_what_idx ON shop.event_1 USING btree (what);


--
-- Name: event_rest_what_idx; Type: INDEX; Schema: shop; Owner: postgres
--

CREATE INDEX event_rest_what_idx ON shop.event_rest USING btree (what);


--
-- Name: orders_state_idx; Type: INDEX; Schema: shop; Owner: postgres
--

CREATE INDEX orders_state_idx ON shop.orders USING btree (state) WHERE (state <> 'sent'::shop.state);


--
-- Name: event_1_what_idx; Type: INDEX ATTACH; Schema: shop; Owner: postgres
--

ALTER INDEX shop.event_what ATTACH PARTITION shop.event_1_what_idx;


--
-- Name: event_rest_what_idx; Type: INDEX ATTACH; Schema: shop; Owner: postgres
--

ALTER INDEX shop.event_what ATTACH PARTITION shop.event_rest_what_idx;


--
-- Name: customer touched; Type: TRIGGER; Schema: shop; Owner: postgres
--

CREATE TRIGGER touched BEFORE UPDATE ON shop.customer FOR EACH ROW EXECUTE FUNCTION shop.touch();


--
-- Name: orders orders_customer_fkey; Type: FK CONSTRAINT; Schema: shop; Owner: postgres
--

ALTER TABLE ONLY shop.orders
    ADD CONSTRAINT orders_customer_fkey FOREIGN KEY (customer) REFERENCES shop.customer(id) ON DELETE CASCADE;


--
-- Name: cached; Type: MATERIALIZED VIEW DATA; Schema: shop; Owner: postgres
--

REFRESH MATERIALIZED VIEW shop.cached;


--
-- PostgreSQL database dump complete
--

\unrestrict key

