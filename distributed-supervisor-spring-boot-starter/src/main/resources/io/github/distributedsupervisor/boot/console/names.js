import { make } from './dom.js';
import { link } from './parts.js';

/** A tenant is escaped like an id. One that is too long for a name is a hash, which begins with two tildes. */
function readable(written) {
  try {
    const text = decodeURIComponent(written.replaceAll('~', '%'));
    return /\p{C}|[^\S ]|^ | $| {2}/u.test(text) ? written : text; // nobody could tell it from another
  } catch {
    return written;
  }
}

/** Splits `cart:~(acme)42` into `cart:42` and `acme`. Any other name has no tenant. */
export function partsOf(name) {
  const [, type, tenant, id] = /^([\w.@-]+:)~\(([\w.:@~-]+)\)(.*)$/s.exec(name) ?? [];
  return tenant ? { plain: type + id, tenant: readable(tenant) } : { plain: name };
}

export function nameText(name) {
  const { plain, tenant } = partsOf(name);
  return tenant ? `${plain} of the tenant ${tenant}` : name;
}

/** Stands apart from the name, so that no id can pose as a tenant. */
export const tenantLabel = (tenant) => tenant && [' ', make('bdi', { class: 'tenant' }, make('small', {}, 'tenant '), tenant)];

export function childLink(name) {
  const { plain, tenant } = partsOf(name);
  return [link({ child: name }, plain), tenantLabel(tenant)];
}
