/** The menu that switches a tab to another namespace. */
import { element } from './elements.ts';
import type { KeySpace } from './key-space.ts';

/** Empty if there are no namespaces. */
export function spaceField(tab: string, chosen: KeySpace, spaces: readonly KeySpace[]): HTMLElement | string {
  if (spaces.every(({ namespace }) => namespace === undefined)) return '';
  const options = spaces.map((space) =>
    element(
      'option',
      { value: space.linkToName(tab, ''), selected: space === chosen },
      space.namespace === undefined ? 'No namespace' : `Namespace ${space.namespace}`,
    ),
  );
  const field = element('select', { ariaLabel: 'Namespace' }, ...options);
  field.addEventListener('change', () => (location.hash = field.value));
  return element('div', { className: 'row' }, field);
}
