import ConsistencyCheckers
import Testing

@Suite struct ReadOrderTests {
  /// Builds a history in which value 1 is written between times 1 and 2. The write of value 2
  /// begins at 5 and is never acknowledged.
  private func history(reads: [(value: Int?, call: Int, end: Int)]) -> RegisterHistory {
    var history = RegisterHistory()
    history.append(.write(1), by: 0, on: 0, call: 1, end: 2)
    history.append(.write(2), by: 0, on: 0, call: 5, end: nil)
    for (client, read) in reads.enumerated() {
      history.append(
        .read(found: read.value), by: client + 1, on: 0, call: read.call, end: read.end)
    }
    return history
  }

  @Test func `a read can be non-monotonic without being stale`() {
    let backward = history(reads: [(2, 6, 7), (1, 8, 9)])
    #expect(backward.staleRead == nil)
    #expect(backward.backwardRead?.read == 3)
    #expect(backward.backwardRead?.earlier == 2)
    #expect(history(reads: [(1, 6, 7), (nil, 8, 9)]).backwardRead?.read == 3)
  }

  @Test func `reads that overlap or move forward are in order`() {
    #expect(history(reads: [(2, 6, 8), (1, 7, 9)]).backwardRead == nil)
    #expect(history(reads: [(1, 6, 7), (2, 8, 9), (2, 10, 11)]).backwardRead == nil)
  }

  @Test func `a read must return a value that was written`() {
    #expect(history(reads: [(nil, 6, 7), (2, 8, 9)]).unwrittenRead == nil)
    #expect(history(reads: [(2, 6, 7), (3, 8, 9)]).unwrittenRead == 3)
  }
}
