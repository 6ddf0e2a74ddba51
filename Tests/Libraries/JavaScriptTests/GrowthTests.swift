import Testing

@testable import JavaScript

@Suite struct GrowthTests {
  @Test(arguments: [true, false]) func `a growing string is rarely copied`(atEnd: Bool) {
    var text = SharedString.copy(of: String(repeating: "x", count: SharedString.sizeBytesMin))
    var copiedBytes = 0
    for _ in 0..<5000 {
      if let longer = text.extendedWithoutCopying(by: "line é\n", atEnd: atEnd) {
        text = longer
      } else {
        copiedBytes += text.sizeBytes
        text = text.copy(adding: "line é\n", atEnd: atEnd)
      }
    }
    #expect(text.unitCount == SharedString.sizeBytesMin + 35_000)
    #expect(copiedBytes < 6 * text.sizeBytes)
  }

  @Test func `splicing near the front of an element list matches an array`() {
    var model = (0..<200).map(Double.init)
    var list = ElementList(model.map { .number($0) })
    for step in 0..<600 {
      let start = min(step % 4, model.count)
      let range = start..<min(start + step % 5, model.count)
      let values = Array(repeating: Double(-step), count: step < 300 ? step % 7 : step % 2)
      model.replaceSubrange(range, with: values)
      list.replace(range, with: values.map { ScriptValue.number($0) }[...])
      if step % 20 == 0 { #expect(list.map(\.number) == model) }
    }
  }
}
