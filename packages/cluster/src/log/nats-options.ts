/** How a node authenticates to the log servers. The types are our own, so that programs need none of NATS. */

export interface NatsOptions {
  readonly user?: string | undefined;
  readonly pass?: string | undefined;
  /** The content of a `.creds` file. */
  readonly creds?: string | Uint8Array | undefined;
  /** An `Authenticator` of the NATS client. */
  readonly authenticator?: ((nonce?: string) => unknown) | undefined;
  /** Requires TLS, like a `tls://` URL. An empty object trusts the default certificate authorities. */
  readonly tls?: NatsTlsOptions | undefined;
}

/** The CA certificate, client certificate and key, each as a PEM string or a file path. */
export interface NatsTlsOptions {
  readonly ca?: string | undefined;
  readonly caFile?: string | undefined;
  readonly cert?: string | undefined;
  readonly certFile?: string | undefined;
  readonly key?: string | undefined;
  readonly keyFile?: string | undefined;
}
