// A Spin model of core/replica/repair/rejoining.cc, with the names of its methods. README.md says
// what it checks and what it leaves out, and rejoining_test.py sets its parameters:
//
//   SPARES          how many machines with empty disks may be started. The old ones keep running
//   REPLACED        the nodes of these machines, as hexadecimal digits from the right
//   DAMAGES         how often a machine may find a damaged record
//   DAMAGED         a bit for each node whose machines may find one
//   RESTARTS        how often a machine may restart, after a crash or with a stale directory
//   GENERATION_MAX  the highest generation that may be announced
//   NEW_CLUSTER     1 if the first three disks are empty too
//   CHECK_READS     if defined, reads are checked instead of the owners of generations
//   BUG             the rule that is taken out, or 0
#define FencesForgotten 1
#define RefillingDiskNotFenced 2
#define NoGenerationReserved 3
#define GenerationGrantedTwice 4
#define SecondDiskBootstraps 5
#define ReplacedDiskBootstraps 6

#define NODES 3
#define MACHINES (NODES + SPARES)
#define NodeOf(m) (m < NODES -> m : (REPLACED >> (4 * (m - NODES))) & 15)
#define Next(m) ((NodeOf(m) + 1) % NODES)
#define Previous(m) ((NodeOf(m) + 2) % NODES)
#define Max(a, b) (a > b -> a : b)

// What a machine knows about another node. Only `known` and `met_blank` survive a restart.
typedef Peer {
  unsigned known : 4;
  unsigned met_blank : 3;
  unsigned spoken_as : 4;
  unsigned granted_to : 4;  // The process to which `known` was granted.
  unsigned process : 4;     // This field and the next ones describe the peer's latest reply.
  bit replied;
  bit current;
  bit may_be_new
}

typedef Machine {
  unsigned own : 4;
  bit announced_next;  // The disk records that it has begun to announce own + 1.
  bit blank;
  bit knows_all;
  bit rejoining;
  bit votes;      // The machine votes on the model's only object.
  bit has_value;  // Its copy of that object has the value of the only write.
  // The remaining fields are in memory.
  bit lost_all_votes;
  bit confirmed;
  bit contested;
  bit again;
  unsigned process : 4;
  unsigned generation : 4;
  unsigned newest : 4;
  Peer peer[NODES]
}

Machine machine[MACHINES];
byte started = NODES, damages, restarts;
// These two variables serve only the assertions. A disk is the number of its machine plus one.
byte disk_of[NODES * (GENERATION_MAX + 1)];
bit written;

hidden byte i, third, reply_known, reply_own, refused, outdated, is_new;

#define M machine[m]
#define P machine[p]
#define About(a, b) machine[a].peer[NodeOf(b)]
#define HasVotes(x) (x.knows_all || (!x.lost_all_votes && BUG != RefillingDiskNotFenced))
#define FirstUnreserved(known) (known + (BUG == NoGenerationReserved -> 1 : 2))
#define Both(field) (M.peer[Next(m)].field && M.peer[Previous(m)].field)
#define Hears(a, b) (About(b, a).spoken_as == About(a, b).known)
#define Talk(a, b) (Hears(a, b) && Hears(b, a))
#define IF(condition, action) if :: condition -> action :: else fi

inline CheckGenerations() {
#ifndef CHECK_READS
#define Owner disk_of[NodeOf(m) * (GENERATION_MAX + 1) + M.peer[i].spoken_as]
  for (i : 0 .. NODES - 1) { IF(M.votes, assert(Owner == 0 || Owner == m + 1); Owner = m + 1) }
#endif
  skip
}

inline ForgetReplies() {
  for (i : 0 .. NODES - 1) { M.peer[i].replied = 0; M.peer[i].current = 0; M.peer[i].may_be_new = 0 }
  M.newest = 0; M.confirmed = 0; M.contested = 0
}

inline End() {
  ForgetReplies();
  for (i : 0 .. NODES - 1) { M.peer[i].spoken_as = M.own; M.peer[i].process = 0 }
  M.generation = 0; M.again = 0
}

inline Finish() {
  M.rejoining = M.again; M.lost_all_votes = 0; M.blank = 0; M.announced_next = 0;
  End()
}

inline Restart() {
  restarts++;
  End();
  for (i : 0 .. NODES - 1) { M.peer[i].granted_to = 0 }
  M.lost_all_votes = M.rejoining && !M.knows_all && !M.votes;
  M.process = (M.lost_all_votes -> MACHINES + restarts : 0);
  M.again = HasVotes(M) && M.announced_next
}

inline StartEmpty(n) {
  machine[n].blank = 1; machine[n].rejoining = 1; machine[n].lost_all_votes = 1;
  machine[n].process = n + 1
}

#define PutAside(about, newer) \
  IF(newer > about.known, about.known = newer; about.granted_to = 0; about.current = 0)

inline Meet(a, b) {
  IF(NEW_CLUSTER && machine[a].blank && machine[b].blank &&
     (About(a, b).met_blank == 0 || BUG == SecondDiskBootstraps), About(a, b).met_blank = b + 1)
}

// Machine p receives the query of machine m, and makes its reply.
inline ReceiveQuery() {
  Meet(p, m);
  refused = M.generation != 0 && (M.generation < About(p, m).known ||
      (!HasVotes(M) && M.generation < FirstUnreserved(About(p, m).known) &&
       !(M.generation == About(p, m).known &&
         (About(p, m).granted_to == M.process || BUG == GenerationGrantedTwice))));
  IF(M.generation != 0 && !refused,
     PutAside(About(p, m), M.generation); About(p, m).granted_to = (HasVotes(M) -> 0 : M.process));
  reply_known = About(p, m).known;
  reply_own = (P.confirmed -> P.generation : About(p, m).spoken_as);
  is_new = M.blank && About(p, m).met_blank == m + 1;
  outdated = About(m, p).known > (P.confirmed -> P.generation : P.own) || (!HasVotes(P) && !P.confirmed)
}

inline ReceiveReply() {
  IF(!HasVotes(M),
     M.contested = M.generation != 0 &&
         (M.contested || refused || (P.process != 0 && P.process != About(m, p).process));
     About(m, p).process = P.process; M.newest = Max(M.newest, reply_known));
  Meet(m, p);
  IF(M.votes || HasVotes(M) || is_new,  // Otherwise the generation has no effect on the assertions.
     About(m, p).spoken_as = (HasVotes(M) -> Max(reply_known, M.own) : reply_known));
  PutAside(About(m, p), reply_own);
  third = NODES - NodeOf(m) - NodeOf(p);
  IF(BUG != FencesForgotten, PutAside(M.peer[third], P.peer[third].known));
  About(m, p).replied = 1;
  About(m, p).current = M.generation != 0 && !M.contested && !outdated && reply_own >= About(m, p).known;
  About(m, p).may_be_new = is_new && (reply_known == 0 || BUG == ReplacedDiskBootstraps)
}

#define Asks (M.rejoining && p < started && (P.rejoining || About(m, p).known <= P.own))
#define WasReplaced (HasVotes(M) && About(p, m).known > M.own + M.announced_next)

// The steps that machine m takes with machine p of another node. A step that is not taken stands
// for a partition or a pause.
proctype Link(byte m, p) {
  do
  :: d_step { Asks && !WasReplaced -> ReceiveQuery(); ReceiveReply(); CheckGenerations() }
  :: d_step { Asks && (M.generation > About(p, m).known || NEW_CLUSTER) -> ReceiveQuery() }  // The reply is lost.
  :: d_step { WasReplaced && m < started && restarts < RESTARTS ->  // StopAsOutdated
       M.votes = 0; M.knows_all = 0; M.rejoining = 1; M.announced_next = 0; Restart() }
#ifdef CHECK_READS
  :: d_step { M.votes && P.votes && Talk(m, p) ->
       if
       :: written -> assert(M.has_value || P.has_value)
       :: else -> written = 1; M.has_value = 1; P.has_value = 1
       fi }
#endif
  od
}

// Machine m recovers the object from one machine of each other node (vote_recovery.cc).
proctype Recovery(byte m, p, q) {
  do
  :: d_step { m < started && !M.rejoining && !M.votes && P.votes && machine[q].votes &&
              Talk(m, p) && Talk(m, q) ->
       M.votes = 1; M.has_value = M.has_value || P.has_value || machine[q].has_value; CheckGenerations() }
  od
}

#define Wanted (HasVotes(M) -> M.own + 1 : FirstUnreserved(Max(M.newest, M.own)))
#define Agreed (Both(replied) && M.generation != 0 && !M.contested)

proctype Replica(byte m) {
  do
  :: d_step { Both(may_be_new) ->  // FinishAsNew
       M.knows_all = 1; M.votes = 1; reply_known = M.peer[Next(m)].spoken_as; Finish();
       IF(BUG == ReplacedDiskBootstraps, M.peer[Next(m)].spoken_as = reply_known); CheckGenerations() }
  :: d_step { Both(replied) && !Both(may_be_new) && !Agreed && Wanted <= GENERATION_MAX ->  // Announce
       M.generation = Wanted; M.announced_next = HasVotes(M); ForgetReplies() }
  :: d_step { Agreed && !Both(current) -> M.confirmed = 1 }
  :: d_step { Agreed && Both(current) ->
       M.own = M.generation; M.peer[Next(m)].met_blank = 0; M.peer[Previous(m)].met_blank = 0; Finish() }
  // The damage hits some other object, so the machine keeps its votes on the model's object.
  :: d_step { M.votes && damages < DAMAGES && DAMAGED >> NodeOf(m) & 1 ->
       damages++; M.again = M.rejoining; M.rejoining = 1 }
  :: d_step { m < started && restarts < RESTARTS -> Restart() }
  // Only one node at a time is without its data.
  :: d_step { m == started && (m == NODES || NodeOf(m) == NodeOf((m - 1)) || machine[m - 1].votes) ->
       started++; StartEmpty(m) }
  od
}

init {
  byte m, p, q;
  atomic {
    for (m : 0 .. MACHINES - 1) {
      IF(m < NODES && NEW_CLUSTER, StartEmpty(m));
      IF(m < NODES && !NEW_CLUSTER, M.knows_all = 1; M.votes = 1; disk_of[m * (GENERATION_MAX + 1)] = m + 1);
      run Replica(m);
      for (p : 0 .. MACHINES - 1) {
        IF(NodeOf(p) != NodeOf(m), run Link(m, p));
        for (q : 0 .. MACHINES - 1) {
          IF(NodeOf(p) == Next(m) && NodeOf(q) == Previous(m), run Recovery(m, p, q))
        }
      }
    }
  }
}
