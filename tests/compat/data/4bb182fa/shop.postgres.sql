CREATE TABLE public.cluster_locks (
    shard_id character varying(50) NOT NULL,
    address character varying(255) NOT NULL,
    acquired_at timestamp without time zone NOT NULL
);
CREATE TABLE public.cluster_messages (
    id bigint NOT NULL,
    rowid bigint NOT NULL,
    message_id character varying(255),
    shard_id character varying(50) NOT NULL,
    entity_type character varying(150) NOT NULL,
    entity_id character varying(255) NOT NULL,
    kind integer NOT NULL,
    tag character varying(50),
    payload text,
    headers text,
    trace_id character varying(32),
    span_id character varying(16),
    sampled boolean,
    processed boolean DEFAULT false NOT NULL,
    request_id bigint NOT NULL,
    reply_id bigint,
    last_reply_id bigint,
    last_read timestamp without time zone,
    deliver_at bigint
);
CREATE SEQUENCE public.cluster_messages_rowid_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE public.cluster_messages_rowid_seq OWNED BY public.cluster_messages.rowid;
CREATE TABLE public.cluster_migrations (
    migration_id integer NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    name text NOT NULL
);
CREATE TABLE public.cluster_replies (
    id bigint NOT NULL,
    rowid bigint NOT NULL,
    kind integer,
    request_id bigint NOT NULL,
    payload text NOT NULL,
    sequence integer,
    acked boolean DEFAULT false NOT NULL
);
CREATE SEQUENCE public.cluster_replies_rowid_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE public.cluster_replies_rowid_seq OWNED BY public.cluster_replies.rowid;
CREATE TABLE public.cluster_runner_migrations (
    migration_id integer NOT NULL,
    created_at timestamp with time zone DEFAULT now() NOT NULL,
    name text NOT NULL
);
CREATE TABLE public.cluster_runners (
    machine_id integer NOT NULL,
    address character varying(255) NOT NULL,
    runner text NOT NULL,
    healthy boolean DEFAULT true NOT NULL,
    last_heartbeat timestamp without time zone DEFAULT now() NOT NULL
);
CREATE SEQUENCE public.cluster_runners_machine_id_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
ALTER SEQUENCE public.cluster_runners_machine_id_seq OWNED BY public.cluster_runners.machine_id;
ALTER TABLE ONLY public.cluster_messages ALTER COLUMN rowid SET DEFAULT nextval('public.cluster_messages_rowid_seq'::regclass);
ALTER TABLE ONLY public.cluster_replies ALTER COLUMN rowid SET DEFAULT nextval('public.cluster_replies_rowid_seq'::regclass);
ALTER TABLE ONLY public.cluster_runners ALTER COLUMN machine_id SET DEFAULT nextval('public.cluster_runners_machine_id_seq'::regclass);
INSERT INTO public.cluster_messages VALUES (265962681114320896, 1, 'Ledger/main/Book/1', 'default:15', 'Ledger', 'main', 0, 'Book', '{"amount":1}', '{}', '15daf424b672b2255297a9e2e13cd00b', 'eb2c3cb18aa6e901', true, true, 265962681114320896, NULL, 265962681226235904, '2027-01-04 22:00:44.546814', NULL);
INSERT INTO public.cluster_messages VALUES (265962681985404928, 2, 'Ledger/main/Book/2', 'default:15', 'Ledger', 'main', 0, 'Book', '{"amount":2}', '{}', 'b35c71a58e36c36f4c4f70e20a4a4f90', '066bc880d891b1a9', true, false, 265962681985404928, NULL, NULL, '2027-01-04 22:00:44.740112', NULL);
INSERT INTO public.cluster_messages VALUES (265962682035736576, 4, 'Workflow/Order/2656d63d1b24b4b3aed0331c8f581ef3/activity/Pay/1', 'default:16', 'Workflow/Order', '2656d63d1b24b4b3aed0331c8f581ef3', 0, 'activity', '{"name":"Pay","attempt":1,"withTransaction":false}', '{}', '8a415ca9d0174705cd59fb2e6adeacef', 'cb4a55abf4809347', true, true, 265962682035736576, NULL, 265962682060902400, '2027-01-04 22:00:44.74644', NULL);
INSERT INTO public.cluster_messages VALUES (265962682081873920, 5, 'Workflow/-/DurableClock/2656d63d1b24b4b3aed0331c8f581ef3/run/Pack', 'default:16', 'Workflow/-/DurableClock', '2656d63d1b24b4b3aed0331c8f581ef3', 0, 'run', '{"name":"Pack","workflowName":"Order","wakeUp":1799100049755}', '{}', '8a415ca9d0174705cd59fb2e6adeacef', 'e6c675b2dd0e419e', true, false, 265962682081873920, NULL, NULL, NULL, 1799100049755);
INSERT INTO public.cluster_messages VALUES (265962681993793536, 3, 'Workflow/Order/2656d63d1b24b4b3aed0331c8f581ef3/run/', 'default:16', 'Workflow/Order', '2656d63d1b24b4b3aed0331c8f581ef3', 0, 'run', '{"id":"apples"}', '{}', '8a415ca9d0174705cd59fb2e6adeacef', '8293844a9c51dae8', true, true, 265962681993793536, NULL, 265962682102845440, '2027-01-04 22:00:44.740112', NULL);
INSERT INTO public.cluster_migrations VALUES (1, '2027-01-04 22:00:44.495531+00', 'create_tables');
INSERT INTO public.cluster_migrations VALUES (2, '2027-01-04 22:00:44.495531+00', 'entity_type_size');
INSERT INTO public.cluster_migrations VALUES (3, '2027-01-04 22:00:44.495531+00', 'pg_messages_rowid_index');
INSERT INTO public.cluster_migrations VALUES (4, '2027-01-04 22:00:44.495531+00', 'mssql_lookup_indexes');
INSERT INTO public.cluster_migrations VALUES (5, '2027-01-04 22:00:44.495531+00', 'retention_index');
INSERT INTO public.cluster_migrations VALUES (6, '2027-01-04 22:00:44.495531+00', 'address_index');
INSERT INTO public.cluster_replies VALUES (265962681226235904, 1, 0, 265962681114320896, '{"_tag":"Success","value":10}', NULL, false);
INSERT INTO public.cluster_replies VALUES (265962682060902400, 2, 0, 265962682035736576, '{"_tag":"Success","value":{"_tag":"Complete","exit":{"_tag":"Success","value":7}}}', NULL, false);
INSERT INTO public.cluster_replies VALUES (265962682102845440, 3, 0, 265962681993793536, '{"_tag":"Success","value":{"_tag":"Suspended","cause":null}}', NULL, false);
INSERT INTO public.cluster_runner_migrations VALUES (1, '2027-01-04 22:00:44.482427+00', 'create_tables');
INSERT INTO public.cluster_runners VALUES (1, 'old@127.0.0.1:359050181892010', '{"address":{"host":"old@127.0.0.1","port":359050181892010},"groups":["default"],"weight":1}', true, '2027-01-04 22:00:44.536829');
SELECT pg_catalog.setval('public.cluster_messages_rowid_seq', 10, true);
SELECT pg_catalog.setval('public.cluster_replies_rowid_seq', 3, true);
SELECT pg_catalog.setval('public.cluster_runners_machine_id_seq', 1, true);
ALTER TABLE ONLY public.cluster_locks
    ADD CONSTRAINT cluster_locks_pkey PRIMARY KEY (shard_id);
ALTER TABLE ONLY public.cluster_messages
    ADD CONSTRAINT cluster_messages_message_id_key UNIQUE (message_id);
ALTER TABLE ONLY public.cluster_messages
    ADD CONSTRAINT cluster_messages_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.cluster_migrations
    ADD CONSTRAINT cluster_migrations_pkey PRIMARY KEY (migration_id);
ALTER TABLE ONLY public.cluster_replies
    ADD CONSTRAINT cluster_replies_pkey PRIMARY KEY (id);
ALTER TABLE ONLY public.cluster_replies
    ADD CONSTRAINT cluster_replies_request_id_kind_key UNIQUE (request_id, kind);
ALTER TABLE ONLY public.cluster_replies
    ADD CONSTRAINT cluster_replies_request_id_sequence_key UNIQUE (request_id, sequence);
ALTER TABLE ONLY public.cluster_runner_migrations
    ADD CONSTRAINT cluster_runner_migrations_pkey PRIMARY KEY (migration_id);
ALTER TABLE ONLY public.cluster_runners
    ADD CONSTRAINT cluster_runners_address_key UNIQUE (address);
ALTER TABLE ONLY public.cluster_runners
    ADD CONSTRAINT cluster_runners_pkey PRIMARY KEY (machine_id);
CREATE INDEX cluster_messages_address_idx ON public.cluster_messages USING btree (entity_type, entity_id, tag);
CREATE INDEX cluster_messages_request_id_idx ON public.cluster_messages USING btree (request_id);
CREATE INDEX cluster_messages_retention_idx ON public.cluster_messages USING btree (entity_type, processed, last_reply_id);
CREATE INDEX cluster_messages_rowid_idx ON public.cluster_messages USING btree (rowid);
CREATE INDEX cluster_messages_shard_idx ON public.cluster_messages USING btree (shard_id, processed, last_read, deliver_at);
CREATE INDEX cluster_replies_request_lookup_idx ON public.cluster_replies USING btree (request_id, kind, acked);
