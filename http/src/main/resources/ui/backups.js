/** The Backups view: the state of the backup, and its restore points. It is read-only. */

import { html } from "./vendor/htm-preact-standalone.js";
import { byteSize, clockTime, counted, dateTime } from "./format.js";
import { Card, Facts, span, Table, Text } from "./parts.js";
import { getJson, PollStatus, usePoll } from "./poll.js";
import { hrefOf } from "./route.js";

const POLL_MILLIS = 2_000;
const MAX_ROWS = 20;

/** The name and the style of each kind of period. */
const KINDS = { restorable: ["restorable", "up"], gap: ["gap", "down"], unread: ["not read yet", "muted"], doubtful: ["in doubt", "suspected"] };

/**
 * @typedef {{ target: string, everySeconds: number, started: string, newest?: string, lagMillis: number, copiesDue: number,
 *   spooledBytes: number }} Backup
 * @typedef {{ backup?: Backup, restore?: { stage: string, replicasLeft: number }, problems: string[] }} Status
 * @typedef {{ readMillis: number, spans: { firstMillis: number, lastMillis: number, points: number }[], problems: string[] }} Timeline
 * @typedef {{ kind: keyof typeof KINDS, from: number, to: number, points?: number }} Period
 */

/** @param {import("./overview.js").ViewProperties} properties */
export function BackupsView({ cluster }) {
  /** @type {import("./poll.js").Polled<{ status: Status, timeline: Timeline | null }>} */
  const polled = usePoll(() => getJson("/ui/api/backup?timeline"), POLL_MILLIS);
  const { status, timeline } = polled.value ?? {};
  const advice = cluster?.verdict.findings.filter(({ kind }) => kind === "backup" || kind === "restore") ?? [];
  const backup = status?.backup;
  return html`<div class="wide state">
    <${PollStatus} polled=${polled} />
    ${advice.map(({ severity, what, action }) => html`<p class="notice ${severity}" role="status"><b>${what}.</b> ${action}</p>`)}
    ${status && html`<${Card} title="Backup" name="backup">
      ${backup ? html`<${BackupFacts} backup=${backup} />` : html`<p class="muted">
        No backup is running. Replicas do not protect against a mistaken deletion. Start one with <code>quorate backup start DIRECTORY</code>.
        A backup that was stopped can still be restored, and <code>quorate backup list DIRECTORY</code> shows its periods.
      </p>`}
    <//>`}
    ${backup && html`<${RestorePoints} timeline=${timeline} backup=${backup} isStalled=${advice[0]?.severity === "bad"} />`}
  </div>`;
}

/** @param {{ backup: Backup }} properties */
function BackupFacts({ backup }) {
  return html`<${Facts} facts=${[
    ["Target", html`<code><${Text} text=${backup.target} /></code>`],
    ["Running since", dateTime(backup.started)],
    ["Restorable up to", backup.newest ? `${span(backup.lagMillis)} ago` : "nothing yet"],
    ["Full backups", `every ${span(backup.everySeconds * 1_000)}; ${counted(backup.copiesDue, "partition")} due`],
    ["Not yet uploaded", byteSize(backup.spooledBytes)],
    ["Past values of a key", html`Open the key in <a href=${hrefOf("data")}>Data</a>, which shows the commands.`],
  ]} />`;
}

/**
 * @param {Timeline} timeline
 * @param {Backup} backup its status is more recent than the timeline
 * @param {boolean} isStalled whether the time since the newest restore point is a gap
 * @returns {Period[]} oldest first
 */
function periodsOf({ spans, problems }, { newest, lagMillis }, isStalled) {
  const lastRead = spans.at(-1)?.lastMillis ?? NaN;
  const newestMillis = Math.max(lastRead, newest ? Date.parse(newest) : 0);
  /** @type {Period[]} */
  const periods = spans.flatMap(({ firstMillis, lastMillis, points }, at) => [
    { kind: problems.length === 0 ? "restorable" : "doubtful", from: firstMillis, to: lastMillis, points },
    { kind: "gap", from: lastMillis, to: spans[at + 1]?.firstMillis ?? lastMillis },
  ]);
  periods.push({ kind: "unread", from: lastRead, to: newestMillis }, { kind: "gap", from: newestMillis, to: newestMillis + (isStalled ? lagMillis : 0) });
  return periods.filter(({ kind, from, to }) => kind === "restorable" || kind === "doubtful" || to > from);
}

/** @param {{ timeline?: Timeline | null, backup: Backup, isStalled: boolean }} properties */
function RestorePoints({ timeline, backup, isStalled }) {
  const periods = timeline ? periodsOf(timeline, backup, isStalled) : [];
  const from = Math.min(...periods.map((period) => period.from));
  const to = Math.max(from + 1, ...periods.map((period) => period.to));
  const percent = (/** @type {number} */ millis) => `${(100 * millis) / (to - from)}%`;
  const aside = timeline && html`<p class="hint">Catalog read at ${clockTime(timeline.readMillis)}</p>`;
  return html`<${Card} title="Restore points" name="restore-points" aside=${aside}>
    ${timeline?.problems.map((problem) => html`<p class="notice warn"><b>The catalog is incomplete or stale:</b> ${problem}</p>`)}
    ${periods.length === 0 ? html`<p class="muted">${timeline ? "The target has none. The first one needs a full backup." : "Reading the catalog…"}</p>` : html`
      <div class="periods" aria-hidden="true">
        ${periods.map((period) => html`<i class=${period.kind} style=${{ left: percent(period.from - from), width: percent(period.to - period.from) }}></i>`)}
      </div>
      <p class="axis hint"><span>${dateTime(from)}</span><span>${dateTime(to)}</span></p>
      <${Table} label="Periods, newest first" columns=${["Period", "From", "To", "Length", "Restore points"]}>
        ${periods.slice(-MAX_ROWS).reverse().map((period) => html`<tr>
          <th scope="row"><span class="status nowrap ${KINDS[period.kind][1]}">${KINDS[period.kind][0]}</span></th>
          <td class="nowrap">${dateTime(period.from)}</td>
          <td class="nowrap">${dateTime(period.to)}</td>
          <td class="nowrap">${span(period.to - period.from)}</td>
          <td class="numbers">${period.points?.toLocaleString() ?? "–"}</td>
        </tr>`)}
      <//>`}
  <//>`;
}
