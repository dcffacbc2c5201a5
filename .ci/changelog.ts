/** The text of the changelogs. A package's is as `changeset version` writes it by default, without the hashes of commits. */

interface Release {
  readonly name: string;
  readonly newVersion: string;
}

interface Note {
  readonly summary: string;
  readonly isFeature: boolean;
}

const SECTIONS = ['Highlights', 'Data loss and access fixes', 'Required actions', 'Other changes'] as const;

/** The sections of a release in the changelog of `hightower-kv`. */
export function sectionsOf(notes: readonly Note[]): string[] {
  return SECTIONS.flatMap((title) => {
    const lines = notes.filter((note) => sectionOf(note) === title).map(getReleaseLine);
    return lines.length === 0 ? [] : [`### ${title}\n\n${lines.join('\n')}`];
  });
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

function sectionOf({ summary, isFeature }: Note): (typeof SECTIONS)[number] {
  if (/^\*\*(Data loss|Access):/.test(summary)) return 'Data loss and access fixes';
  if (summary.startsWith('**When you upgrade:')) return 'Required actions';
  return isFeature ? 'Highlights' : 'Other changes';
}
