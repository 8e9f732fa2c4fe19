CREATE TABLE public.cluster_deaths (
    id character varying(64) NOT NULL,
    shard_id character varying(255) NOT NULL,
    deaths integer NOT NULL,
    died_at bigint NOT NULL,
    runner character varying(255)
);
CREATE TABLE public.cluster_locks (
    shard_id character varying(50) NOT NULL,
    address character varying(255) NOT NULL,
    acquired_at timestamp with time zone NOT NULL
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
    last_heartbeat timestamp with time zone DEFAULT now() NOT NULL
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
INSERT INTO public.cluster_deaths VALUES ('e17ba79f348c67fa1d9f38029f87abf2783802becb55dd2af060ad0517fa86dc', 'default:7', 1, 1799102376881, 'node-a2bc6231@127.0.0.1:2862879759044995');
INSERT INTO public.cluster_messages VALUES (265972440541523968, 1, 'Importer/café/1/Import/once', 'default:7', 'Importer', 'café/1', 0, 'Import', '{}', '{}', '2d5b64424dce197bcbbe6156f02ceaec', 'b98c250400c94892', true, false, 265972440541523968, NULL, NULL, '2027-01-04 22:39:41.911543', NULL);
INSERT INTO public.cluster_migrations VALUES (1, '2027-01-04 22:39:31.269789+00', 'create_tables');
INSERT INTO public.cluster_migrations VALUES (2, '2027-01-04 22:39:31.269789+00', 'entity_type_size');
INSERT INTO public.cluster_migrations VALUES (3, '2027-01-04 22:39:31.269789+00', 'pg_messages_rowid_index');
INSERT INTO public.cluster_migrations VALUES (4, '2027-01-04 22:39:31.269789+00', 'mssql_lookup_indexes');
INSERT INTO public.cluster_migrations VALUES (5, '2027-01-04 22:39:31.269789+00', 'retention_index');
INSERT INTO public.cluster_migrations VALUES (6, '2027-01-04 22:39:31.269789+00', 'address_index');
INSERT INTO public.cluster_runner_migrations VALUES (1, '2027-01-04 22:39:31.21046+00', 'create_tables');
INSERT INTO public.cluster_runners VALUES (2, 'node-a2bc6231@127.0.0.1:2862879759044995', '{"address":{"host":"node-a2bc6231@127.0.0.1","port":2862879759044995},"groups":["default"],"weight":1}', true, '2027-01-04 22:39:33.854901+00');
SELECT pg_catalog.setval('public.cluster_messages_rowid_seq', 2, true);
SELECT pg_catalog.setval('public.cluster_replies_rowid_seq', 1, false);
SELECT pg_catalog.setval('public.cluster_runners_machine_id_seq', 2, true);
ALTER TABLE ONLY public.cluster_deaths
    ADD CONSTRAINT cluster_deaths_pkey PRIMARY KEY (id);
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
