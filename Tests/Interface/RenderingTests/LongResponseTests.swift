import EngineAPI
import Rendering
import Testing

/// Long pipe protocol responses are written in chunks, and can be interrupted between chunks.
@Suite struct LongResponseTests {
  private static let text = String(repeating: "€\0\"", count: 300_000)

  @Test func `chunked writing produces the same JSON`() throws {
    let outcome = Outcome.reply(.bulk(Array(Self.text.utf8)))
    var written: [UInt8] = []
    try PipeResponse.write(outcome, to: &written)
    let isSame = try written == Array(PipeResponse.json(of: outcome).serialized().utf8)
    #expect(isSame)
  }

  @Test func `an interrupt discards a partly written response`() {
    let budget = StatementBudget(interrupt: InterruptFlag())
    budget.interrupt.set()
    var batch = RowBatch(columnCount: 1)
    for _ in 0..<2 { batch.append(Self.text) }
    let rows = RowList(columns: [Column("a", type: "text", kind: .text)], batch: batch)
    for outcome in [Outcome.reply(.bulk(Array(Self.text.utf8))), .rows(rows)] {
      var written: [UInt8] = []
      #expect(throws: EngineError.interrupted()) {
        try PipeResponse.write(outcome, to: &written, budget: budget)
      }
      #expect(written.count == 0)
    }
  }
}
