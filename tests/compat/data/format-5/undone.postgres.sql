CREATE TABLE public.cluster_deaths (
    id character varying(64) NOT NULL,
    shard_id character varying(255) NOT NULL,
    deaths integer NOT NULL,
    died_at bigint NOT NULL,
    runner character varying(255)
);
COMMENT ON TABLE public.cluster_deaths IS 'gc: used by the app with the schema public';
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
INSERT INTO public.cluster_messages VALUES (266448837189570560, 9, 'Workflow/Order/76c7eb5d9c26c0e5170c145769965b03/deferred/gc/Unanswered', 'default:16', 'Workflow/Order', '76c7eb5d9c26c0e5170c145769965b03', 0, 'deferred', '{"name":"gc/Unanswered","exit":{"_tag":"Success","value":["deferred Delivered"]}}', '{}', '1943a8777db124bc6fd35c161b325012', '401351fa71436f4d', true, true, 266448837189570560, NULL, 266448837214736384, '2027-01-06 06:12:33.168532', NULL);
INSERT INTO public.cluster_messages VALUES (266448836462604288, 2, 'Workflow/Order/2656d63d1b24b4b3aed0331c8f581ef3/run/', 'default:16', 'Workflow/Order', '2656d63d1b24b4b3aed0331c8f581ef3', 0, 'run', '{"id":"apples"}', '{"gc-unique-steps":"1"}', 'e3fd6356fecd0dfc42fb5abfec3d34a0', '181f496d3acb159d', true, false, 266448836462604288, NULL, NULL, '2027-01-06 06:12:33.035061', NULL);
INSERT INTO public.cluster_messages VALUES (266448836441632768, 1, NULL, 'default:15', 'Ledger', 'main', 0, 'List', 'null', '{"gc-reader":"eb71db3ffbefff5476eb66cf3c890296"}', 'eb8aa356b093b9a35eb8ae0b31aee9bf', 'abcc3189e34b10f2', true, false, 266448836441632768, NULL, 266448836690448384, '2027-01-06 06:12:33.035061', NULL);
INSERT INTO public.cluster_messages VALUES (266448836724002816, 4, 'Workflow/Order/2656d63d1b24b4b3aed0331c8f581ef3/activity/Pay/1', 'default:16', 'Workflow/Order', '2656d63d1b24b4b3aed0331c8f581ef3', 0, 'activity', '{"name":"Pay","attempt":1,"withTransaction":false}', '{}', 'e3fd6356fecd0dfc42fb5abfec3d34a0', '86387ef903eb59e3', true, true, 266448836724002816, NULL, 266448836807888896, '2027-01-06 06:12:33.061551', NULL);
INSERT INTO public.cluster_messages VALUES (266448836736585729, 5, 'Workflow/Order/76c7eb5d9c26c0e5170c145769965b03/activity/Pay/1', 'default:16', 'Workflow/Order', '76c7eb5d9c26c0e5170c145769965b03', 0, 'activity', '{"name":"Pay","attempt":1,"withTransaction":false}', '{}', '1943a8777db124bc6fd35c161b325012', 'aa0b8c5f21f2d510', true, true, 266448836736585729, NULL, 266448836824666112, '2027-01-06 06:12:33.061551', NULL);
INSERT INTO public.cluster_messages VALUES (266448836891774976, 6, 'Workflow/Order/2656d63d1b24b4b3aed0331c8f581ef3/activity/Refund/1', 'default:16', 'Workflow/Order', '2656d63d1b24b4b3aed0331c8f581ef3', 0, 'activity', '{"name":"Refund","attempt":1,"withTransaction":false}', '{"gc-cleanup":"1"}', 'e3fd6356fecd0dfc42fb5abfec3d34a0', '06ed151ad49e4de7', true, false, 266448836891774976, NULL, NULL, '2027-01-06 06:12:33.099915', NULL);
INSERT INTO public.cluster_messages VALUES (266448836568813568, 3, 'Workflow/Order/76c7eb5d9c26c0e5170c145769965b03/run/', 'default:16', 'Workflow/Order', '76c7eb5d9c26c0e5170c145769965b03', 0, 'run', '{"id":"pears"}', '{"gc-unique-steps":"1"}', '1943a8777db124bc6fd35c161b325012', '8eac23f474148bc3', true, false, 266448836568813568, NULL, NULL, '2027-01-06 06:12:33.155609', NULL);
INSERT INTO public.cluster_messages VALUES (266448837097295872, 7, 'Workflow/Order/76c7eb5d9c26c0e5170c145769965b03/deferred/Workflow/InterruptSignal', 'default:16', 'Workflow/Order', '76c7eb5d9c26c0e5170c145769965b03', 0, 'deferred', '{"name":"Workflow/InterruptSignal","exit":{"_tag":"Success","value":null}}', '{}', '2748d3eafc633a1f58430b063c291730', '319db4ab1cb0ee22', true, true, 266448837097295872, NULL, 266448837143433216, '2027-01-06 06:12:33.14732', NULL);
INSERT INTO public.cluster_messages VALUES (266448837231513600, 10, 'Workflow/Order/76c7eb5d9c26c0e5170c145769965b03/activity/Refund/1', 'default:16', 'Workflow/Order', '76c7eb5d9c26c0e5170c145769965b03', 0, 'activity', '{"name":"Refund","attempt":1,"withTransaction":false}', '{"gc-cleanup":"1"}', '1943a8777db124bc6fd35c161b325012', 'a3e157258fb208ba', true, false, 266448837231513600, NULL, NULL, '2027-01-06 06:12:33.179764', NULL);
INSERT INTO public.cluster_messages VALUES (266448837239902208, 11, NULL, 'default:15', 'Ledger', 'main', 1, NULL, NULL, NULL, NULL, NULL, NULL, false, 266448836441632768, 266448836690448384, NULL, '2027-01-06 06:12:33.184362', NULL);
INSERT INTO public.cluster_messages VALUES (266448837323788288, 12, 'Workflow/Order/76c7eb5d9c26c0e5170c145769965b03/deferred/Delivered', 'default:16', 'Workflow/Order', '76c7eb5d9c26c0e5170c145769965b03', 0, 'deferred', '{"name":"Delivered","exit":{"_tag":"Success","value":null}}', '{}', '8afec54d25ff1e414c3813c6263e689f', 'fa8959219251049d', true, false, 266448837323788288, NULL, NULL, NULL, NULL);
INSERT INTO public.cluster_migrations VALUES (1, '2027-01-06 06:12:32.924886+00', 'create_tables');
INSERT INTO public.cluster_migrations VALUES (2, '2027-01-06 06:12:32.924886+00', 'entity_type_size');
INSERT INTO public.cluster_migrations VALUES (3, '2027-01-06 06:12:32.924886+00', 'pg_messages_rowid_index');
INSERT INTO public.cluster_migrations VALUES (4, '2027-01-06 06:12:32.924886+00', 'mssql_lookup_indexes');
INSERT INTO public.cluster_migrations VALUES (5, '2027-01-06 06:12:32.924886+00', 'retention_index');
INSERT INTO public.cluster_migrations VALUES (6, '2027-01-06 06:12:32.924886+00', 'address_index');
INSERT INTO public.cluster_replies VALUES (266448836807888896, 2, 0, 266448836724002816, '{"_tag":"Success","value":{"_tag":"Complete","exit":{"_tag":"Success","value":null}}}', NULL, false);
INSERT INTO public.cluster_replies VALUES (266448836824666112, 3, 0, 266448836736585729, '{"_tag":"Success","value":{"_tag":"Complete","exit":{"_tag":"Success","value":null}}}', NULL, false);
INSERT INTO public.cluster_replies VALUES (266448837143433216, 5, 0, 266448837097295872, '{"_tag":"Success","value":{"_tag":"Success","value":null}}', NULL, false);
INSERT INTO public.cluster_replies VALUES (266448837214736384, 6, 0, 266448837189570560, '{"_tag":"Success","value":{"_tag":"Success","value":["deferred Delivered"]}}', NULL, false);
INSERT INTO public.cluster_replies VALUES (266448836690448384, 1, NULL, 266448836441632768, '[1]', 0, true);
INSERT INTO public.cluster_runner_migrations VALUES (1, '2027-01-06 06:12:32.892103+00', 'create_tables');
INSERT INTO public.cluster_runners VALUES (1, 'node-eb71db3f@127.0.0.1:4141987875766015', '{"address":{"host":"node-eb71db3f@127.0.0.1","port":4141987875766015},"groups":["default"],"weight":1}', true, '2027-01-06 06:12:32.995644+00');
SELECT pg_catalog.setval('public.cluster_messages_rowid_seq', 12, true);
SELECT pg_catalog.setval('public.cluster_replies_rowid_seq', 6, true);
SELECT pg_catalog.setval('public.cluster_runners_machine_id_seq', 1, true);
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
