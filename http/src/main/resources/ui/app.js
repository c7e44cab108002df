/** The page: it asks how the cluster stands every second while it is seen, and draws what changed. */

import { html, render, useEffect, useMemo, useRef, useState } from "./vendor/htm-preact-standalone.js";
import { AccessView } from "./access.js";
import { ActivityView } from "./activity.js";
import { headlineOf, Outage } from "./advice.js";
import * as api from "./api.js";
import { BackupsView } from "./backups.js";
import { decode, recount } from "./cluster.js";
import { DataView } from "./data.js";
import { DatabaseSelector, selectedDatabase } from "./database.js";
import { OverviewView } from "./overview.js";
import { getJson, PollStatus, usePoll } from "./poll.js";
import { hasUnsavedWork, hrefOf, useRoute } from "./route.js";
import { SearchView } from "./search.js";
import { Account, Limits, rightsOf, SignIn, useSession } from "./session.js";
import { useTitle } from "./status.js";
import { ClusterView } from "./topology.js";

const VIEWS = [
  { path: "", title: "Overview", View: OverviewView, isAllowed: () => true },
  { path: "data", title: "Data", View: DataView, needsDatabase: true, isAllowed: ({ databases }) => databases.length > 0 },
  { path: "search", title: "Search", View: SearchView, needsDatabase: true, isAllowed: ({ databases }) => databases.length > 0 },
  { path: "cluster", title: "Cluster", View: ClusterView, isAllowed: ({ monitor }) => monitor },
  { path: "activity", title: "Activity", View: ActivityView, needsDatabase: true, isAllowed: ({ monitor }) => monitor },
  { path: "backups", title: "Backups", View: BackupsView, isAllowed: ({ monitor }) => monitor },
  { path: "access", title: "Access", View: AccessView, needsDatabase: true, isAllowed: ({ admin }) => admin },
];

const POLL_MILLIS = 1_000;
/** A document of so many partitions is large: it is asked for less often. */
const MANY_PARTITIONS = 2_048;
const SLOW_POLL_MILLIS = 5_000;

/** Asks how the cluster stands; who may not see that only learns whether the session lasts. */
async function look(before, monitor) {
  if (!monitor) {
    await api.stillSignedIn();
    return before.cluster ? {} : before;
  }
  const answer = await api.cluster(before.tag);
  if (answer) {
    const cluster = decode(answer.document, before.cluster);
    return { tag: answer.tag, cluster };
  }
  const { cluster } = before;
  return cluster.counts.healthy < cluster.partitions.length ? { ...before, cluster: recount(cluster, cluster) } : before;
}

/** The cluster as last seen, and since when nothing was heard if so. */
function useCluster(monitor) {
  const [state, setState] = useState({ seen: {}, lostSince: null });
  const latest = useRef({});
  useEffect(() => {
    let timer;
    let stopped = false;
    let asking = false;
    let heardMillis = Date.now();
    let wasLost = false;
    const poll = async () => {
      if (asking) {
        return;
      }
      asking = true;
      clearTimeout(timer);
      try {
        const seen = await look(latest.current, monitor);
        latest.current = seen;
        heardMillis = Date.now();
        if (wasLost) {
          await api.stillSignedIn();
        }
        wasLost = false;
        setState((before) => (before.seen === seen && before.lostSince === null ? before : { seen, lostSince: null }));
      } catch (problem) {
        if (!api.isRefusal(problem)) {
          wasLost = true;
          setState((before) => ({ ...before, lostSince: heardMillis, problem }));
        }
      }
      asking = false;
      const many = latest.current.cluster?.partitions.length > MANY_PARTITIONS;
      if (!stopped && !document.hidden) {
        timer = setTimeout(poll, many ? SLOW_POLL_MILLIS : POLL_MILLIS);
      }
    };
    const onVisibility = () => !document.hidden && poll();
    document.addEventListener("visibilitychange", onVisibility);
    poll();
    return () => {
      stopped = true;
      clearTimeout(timer);
      document.removeEventListener("visibilitychange", onVisibility);
    };
  }, [monitor]);
  return state;
}

/** The page starts afresh for each user. If a session ends during an edit, the page stays, hidden, until the user is back. */
function App() {
  const [session, become] = useSession();
  const page = useRef({ number: 0, owner: null, session: null }).current;
  if (session?.grants) {
    const isOther = session.user !== page.session?.user && (!hasUnsavedWork() || (session.user && page.owner && session.user !== page.owner));
    Object.assign(page, { number: page.number + (isOther ? 1 : 0), owner: session.user ?? (isOther ? null : page.owner), session });
  }
  return session && html`
    ${(session.grants || hasUnsavedWork()) && html`<div key=${page.number} hidden=${!session.grants}><${Page} session=${page.session} onSession=${become} /></div>`}
    ${!session.grants && html`<${SignIn} ...${session} onSignedIn=${become} />`}`;
}

function Page({ session, onSession }) {
  // Everybody may read the map.
  const map = usePoll(() => getJson("/map"), SLOW_POLL_MILLIS, [], true);
  const rights = useMemo(() => rightsOf(session.grants, map.value?.shardedDatabase), [session, map.value?.shardedDatabase]);
  const { seen, lostSince, problem } = useCluster(rights.monitor);
  const { view: path, query } = useRoute();
  const view = VIEWS.find((each) => each.path === path);
  const { cluster } = seen;
  const workers = cluster?.workers ?? Object.keys(map.value?.workers ?? {}).map((id) => ({ id, status: "up" }));
  const db = selectedDatabase(query, rights);
  const obstacle = !view ? "There is no such view."
    : view.needsDatabase && !map.value ? html`<${PollStatus} polled=${map} />`
    : map.value && db === undefined ? "There is no such database. Select one from 0 to 255."
    : !view.isAllowed(rights) && "Your roles do not allow this view.";
  const headline = headlineOfPage(cluster, lostSince !== null, rights.monitor);
  useTitle(headline, path && view?.title);
  const skip = (event) => {
    event.preventDefault();
    document.getElementById("content").focus();
  };
  return html`
    <a class="skip" href="#content" onClick=${skip}>Skip to the content</a>
    <${Header} cluster=${cluster} selector=${map.value && html`<${DatabaseSelector} db=${db} rights=${rights} />`}
      headline=${headline} views=${VIEWS.filter(({ isAllowed }) => isAllowed(rights))} view=${view}>
      <${Account} session=${session} onChange=${onSession} />
    <//>
    ${lostSince !== null && html`<${Lost} since=${lostSince} problem=${problem} cluster=${cluster} />`}
    ${cluster?.controller.open && html`<p class="limits warn-text">
      Authentication is not required: anyone who can reach this cluster can read and change everything. See <code>docs/security.md</code>.
    </p>`}
    ${db !== undefined && html`<${Limits} db=${db} rights=${rights} />`}
    <main id="content" tabindex="-1" class="is-${view?.title.toLowerCase()} ${lostSince === null ? "" : "stale"}">
      ${obstacle ? html`<div class="wide empty">${obstacle}</div>` : html`<${view.View} db=${db} cluster=${cluster} isStale=${lostSince !== null} workers=${workers} rights=${rights} query=${query} />`}
    </main>`;
}

/** What the page says first; nothing to somebody who does not see how the cluster stands. */
function headlineOfPage(cluster, lost, monitor) {
  if (lost) {
    return { tone: "bad", text: "No response" };
  }
  return cluster ? headlineOf(cluster) : monitor ? { tone: "busy", text: "Connecting…" } : null;
}

function Header({ cluster, selector, headline, views, view, children }) {
  return html`<header>
    <img src="/ui/icon.svg" alt="" width="32" height="32" />
    <h1>Quorate</h1>
    <nav class="views" aria-label="Views">
      ${views.map((each) => html`<a href=${hrefOf(each.path)} aria-current=${each === view ? "page" : null}>${each.title}</a>`)}
    </nav>
    ${selector}
    ${cluster && html`<p class="muted cluster">
      <span>controller <b>${cluster.controller.id}</b></span>
      ${cluster.controller.cluster && html`<span class="uuid">cluster <code>${cluster.controller.cluster.slice(0, 8)}</code></span>`}
    </p>`}
    ${headline && html`<p class="pill ${headline.tone}" role="status">${headline.text}</p>`}
    ${children}
  </header>`;
}

/** The time goes on without an answer, so this counts by itself. */
function Lost({ since, problem, cluster }) {
  const [now, setNow] = useState(Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), POLL_MILLIS);
    return () => clearInterval(timer);
  }, []);
  const seconds = Math.max(0, Math.round((now - since) / 1000));
  return html`<div class="banner" role="alert">
    <${Outage} cluster=${cluster} problem=${problem} />
    <p aria-live="off">${cluster ? `The data shown is ${seconds} s old. ` : ""}Retrying every second.</p>
  </div>`;
}

render(html`<${App} />`, document.getElementById("app"));
