/** How a node authenticates to the log servers. The types are our own, so that programs need none of NATS. */

export interface NatsOptions {
  readonly user?: string | undefined;
  readonly pass?: string | undefined;
  /** The content of a `.creds` file. */
  readonly creds?: string | Uint8Array | undefined;
  /** An `Authenticator` of the NATS client. */
  readonly authenticator?: ((nonce?: string) => unknown) | undefined;
  /** Demands TLS, as a URL with `tls://` does. An empty object trusts the system's authorities. */
  readonly tls?: NatsTlsOptions | undefined;
}

/** The authority, certificate and key, each as PEM text or as the path of a file. */
export interface NatsTlsOptions {
  readonly ca?: string | undefined;
  readonly caFile?: string | undefined;
  readonly cert?: string | undefined;
  readonly certFile?: string | undefined;
  readonly key?: string | undefined;
  readonly keyFile?: string | undefined;
}
