# what: A text that gives more tokens than there is memory for is indexed or refused with an error, and the process lives.
# source: ARCHITECTURE.md, "What a statement may use up": the end of memory "is an error, and the memory is free again"
# shellcheck disable=SC2028
ulimit -v 700000
{
  echo 'PUT /b {"settings": {"index.max_ngram_diff": 50, "analysis": {"analyzer": {"default": {"tokenizer": "n"}}, "tokenizer": {"n": {"type": "ngram", "min_gram": 1, "max_gram": 50}}}}}'
  echo "PUT /b/_doc/1?refresh {\"t\": \"$(yes 'the quick brown fox' | head -40000 | tr '\n' ' ')\"}"
  echo '\echo still here'
} > script.txt
loupe run --family search --keep-going --memory 200MB script.txt 2> /dev/null | grep -q '^still here'
