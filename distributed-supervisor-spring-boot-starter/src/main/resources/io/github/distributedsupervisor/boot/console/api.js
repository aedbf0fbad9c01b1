import { state } from './address.js';

/** What went wrong, in words for people. It has a status only if the application has refused the request. */
class Problem extends Error {
  constructor(text, status) {
    super(text);
    this.status = status;
  }
}

const query = (parameters) =>
  new URLSearchParams(Object.entries({ supervisor: state.supervisor, ...parameters }).filter(([, value]) => value));

async function request(path, parameters, options) {
  const headers = { Accept: 'application/json', ...options.headers }; // or a login would return to this address
  const answer = await fetch(`data/${path}?${query(parameters)}`, { redirect: 'manual', ...options, headers }).catch(() => {
    throw new Problem('No connection to the node');
  });
  const isJson = answer.headers.get('Content-Type')?.includes('json');
  const content = isJson ? await answer.json().catch(() => null) : null;
  if (answer.ok && content) {
    return content;
  }
  if (content?.problem) {
    throw new Problem(content.problem, answer.status);
  }
  if (answer.type === 'opaqueredirect' || answer.status === 401 || (answer.ok && !isJson)) {
    throw new Problem('Your login has expired. Load the page again', 401);
  }
  if (answer.status === 403) {
    throw new Problem('Your role does not permit this', 403);
  }
  throw new Problem(answer.status === 500 ? 'The node has failed to answer (status 500). See its log'
    : `No connection to the node${answer.ok ? '' : ` (status ${answer.status})`}`);
}

export const read = (path, parameters, signal) => request(path, parameters, { signal });

/** Asks for a token before each action, because the one before belongs to a session that may have ended. */
export async function act(path, parameters) {
  const { csrf } = await read('about');
  const headers = { 'X-Supervisor-Console': '1', ...(csrf && { [csrf.header]: csrf.token }) };
  return request(path, parameters, { method: 'POST', headers });
}
