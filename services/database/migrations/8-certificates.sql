-- What the gateways share about the certificate of a public name.
CREATE TABLE certificates (
    name   TEXT NOT NULL PRIMARY KEY, -- the name, and a hash of its authority
    sealed TEXT NOT NULL              -- encrypted with the cluster's secret
);
