// Code in C, with a mutant that crashes and one that loops for ever.
int Digits(const int* number) {
  if (!number) return 0;
  unsigned digits = 0;
  for (volatile int rest = *number; rest > 0; rest /= 10) ++digits;
  return (int)digits;
}
