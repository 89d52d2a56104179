// Defines the variables of an instrumented program, and sets them from its environment:
//
//   PAXSIM_MUTANT=ID            switches this mutant on.
//   PAXSIM_MUTANT_COUNTS=FILE   counts how often each mutant is reached, up to 255. The file must
//                               have one byte for each mutant. Forked processes share it.
//
// build.py defines MUTANTS(X) as X(id) for each mutant.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#define DEFINE(id) unsigned paxsim_mutant_##id;
MUTANTS(DEFINE)

#define ROW(id) {#id, &paxsim_mutant_##id},
static const struct {
  const char* id;
  unsigned* variable;  // It holds 0, or the number of this row from 1.
} kMutants[] = {MUTANTS(ROW)};

static unsigned char* counts;

int paxsim_reach_mutant(unsigned* mutant) {
  if (counts == NULL) return 1;
  unsigned char* const count = &counts[*mutant - 1];
  if (*count == 255 || ++*count == 255) *mutant = 0;
  return 0;
}

// The priority lets this function run before the constructors of global objects.
__attribute__((constructor(101))) static void ReadEnvironment(void) {
  const unsigned size = sizeof(kMutants) / sizeof(kMutants[0]);
  const char* const id = getenv("PAXSIM_MUTANT");
  const char* const path = getenv("PAXSIM_MUTANT_COUNTS");
  if (id != NULL) {
    for (unsigned i = 0; i < size; ++i) {
      if (strcmp(kMutants[i].id, id) != 0) continue;
      *kMutants[i].variable = i + 1;
      return;
    }
    fprintf(stderr, "PAXSIM_MUTANT: this build has no mutant %s; run paxsim-mutate again\n", id);
    exit(2);
  }
  if (path == NULL) return;
  FILE* const file = fopen(path, "r+");
  if (file != NULL) counts = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, fileno(file), 0);
  if (file == NULL || counts == MAP_FAILED) {
    perror(path);
    exit(2);
  }
  fclose(file);
  for (unsigned i = 0; i < size; ++i) *kMutants[i].variable = i + 1;
}
