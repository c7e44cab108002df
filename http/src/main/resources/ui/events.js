/** What happened lately: who was suspected, elected or replaced, when and why. */

import { html, useEffect, useState } from "./vendor/htm-preact-standalone.js";
import * as api from "./api.js";
import { dateTime } from "./format.js";
import { Card } from "./parts.js";

const POLL_MILLIS = 2_000;

export function Events() {
  const [events, setEvents] = useState([]);
  useEffect(() => {
    // That the controller does not answer is said at the top of the page.
    const poll = () => document.hidden || api.events().then(setEvents, () => {});
    const timer = setInterval(poll, POLL_MILLIS);
    poll();
    return () => clearInterval(timer);
  }, []);
  return html`<${Card} title="Events" name="events" aside=${html`<p class="hint">Newest first</p>`}>
    <ul tabindex="0" aria-label="Events">
      ${events.toReversed().map(({ time, kind, what, why }) => html`<li class="is-${kind}">
        <time class="muted numbers nowrap" datetime=${time} title=${time}>${dateTime(time)}</time>
        <span>${what}${why && html`<span class="muted">: ${why}</span>`}</span>
      </li>`)}
    </ul>
  <//>`;
}
