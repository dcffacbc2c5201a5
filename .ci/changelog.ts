/** How `changeset version` words a changelog: as its default does, without the hashes of commits. */

interface Release {
  readonly name: string;
  readonly newVersion: string;
}

export function getReleaseLine({ summary }: { readonly summary: string }): string {
  return `- ${summary.trim().replaceAll(/\n(?=.)/g, '\n  ')}`;
}

export function getDependencyReleaseLine(_changesets: unknown, updated: readonly Release[]): string {
  return updated.length === 0 ? '' : `- Depends on ${listVersions(updated)}.`;
}

export function listVersions(releases: readonly Release[]): string {
  return releases
    .map(({ name, newVersion }) => `\`${name}\` ${newVersion}`)
    .toSorted()
    .join(', ');
}
