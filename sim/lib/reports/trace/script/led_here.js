// What led to a failure: the lines that sim/lib/trace/story.h has selected, and the causes of single events.

// Those that show the violation, ascending.
function guiltyOperations(run) {
  if (!run.guilty) {
    run.guilty = [];
    run.operations.guilty.forEach((guilty, i) => { if (guilty) run.guilty.push(i); });
  }
  return run.guilty;
}

const storyThing = ({kind, i}) => ({kind: KIND[kind], i});

// Returns the positions of the story's lines among all events, in order, with the failure last.
function whatLedHere(run, events) {
  const things = [...run.story.lines.map(storyThing), {kind: KIND.failure, i: 0}];
  return [...new Set(things.map((thing) => events.positionOf(thing)))].sort((a, b) => a - b);
}

// Returns the first window of a failed run. It shows a request up to where it hangs, or else the operations that show the
// violation, or else the last lines of the story.
function windowOfFailure(run, events, led) {
  const {story, operations} = run, guilty = guiltyOperations(run);
  let from = events.timeAt(led[Math.max(0, led.length - 14)]), to = story.end;
  if (story.stall) {
    from = operations.t[story.stall.operation];
    to = run.lists[KIND[story.stall.kind]].t[story.stall.i];
  } else if (run.failure.entry === 0 && guilty.length > 0) {
    from = operations.t[guilty[0]];
  }
  const span = Math.max(to - from, 2e5);
  return windowWithin(to - span * 1.06, to + span * (story.stall ? 0.5 : 0.12), run.end);
}

// Returns the position of the last thing up to the end of an event, or -1.
const lastPositionOf = (events, event) => firstWhere(events.count, (k) => events.eventAt(k) > event) - 1;

// Returns the nearest thing among the causes of an event, or null: the message that arrives, or else what the cause did last.
function causeOf(run, events, event) {
  const message = run.messages.endEvent.indexOf(event);
  if (message >= 0 && run.messages.e[message] < event) return {kind: KIND.message, i: message};
  while (run.causes[event] > 0 && (event -= run.causes[event]) > 0) {
    const position = lastPositionOf(events, event);
    if (position >= 0 && events.eventAt(position) === event) return events.at(position);
  }
  return null;
}

// Returns the operations that have begun and not ended at an event, oldest first.
function waitingAt(run, event) {
  const o = run.operations, things = [];
  for (let i = 0; i < o.count && o.e[i] <= event; ++i) {
    if (o.endEvent[i] < 0 || o.endEvent[i] > event) things.push({kind: KIND.operation, i});
  }
  return things;
}

// Without the object and entry of which all of the list is.
function ledWords(run, kind, i) {
  if (kind === KIND.failure) return "VIOLATION: " + run.failure.what.join(" ");
  if (kind === KIND.note) return noteWords(run, i);
  const place = placeWords(run, run.failure.object, run.failure.entry) + " ", words = summary(run, kind, i);
  return run.failure.entry > 0 && words.startsWith(place) ? words.slice(place.length) : words;
}
