count	sum	fresh
40	820	t
count	sum
53	809
count
53
others
{glad}
