CREATE TABLE public.gc_nodes (
    cluster text NOT NULL,
    instance text NOT NULL,
    name text NOT NULL,
    addresses text NOT NULL,
    expires_at timestamp with time zone NOT NULL
)
WITH (fillfactor='50');
COMMENT ON TABLE public.gc_nodes IS 'Nodes of gc clusters, version 1';
INSERT INTO public.gc_nodes VALUES ('listed', '7d7a17e2fdc40779b36f853d7aa3252c', 'older@127.0.0.1', 'tls://127.0.0.1:36631', '2027-01-04 22:01:43.061439+00');
INSERT INTO public.gc_nodes VALUES ('listed', 'b7a2088187d413c379bb29a7d6101a95', 'oldest@127.0.0.1', 'tls://127.0.0.1:35209', '2027-01-04 22:01:43.06147+00');
INSERT INTO public.gc_nodes VALUES ('listed', '4282c56ece6bbebc6c9fac7b6a10aea1', 'old@127.0.0.1', 'tls://127.0.0.1:44419', '2027-01-04 22:01:43.062368+00');
ALTER TABLE ONLY public.gc_nodes
    ADD CONSTRAINT gc_nodes_pkey PRIMARY KEY (cluster, instance);
