import EngineAPI
import Rendering
import Testing

@Suite struct ResultGridTests {
  private func grid(_ json: String) throws -> ResultGrid {
    let table = ResultTable(.response(Response(status: 200, body: Array(json.utf8))))
    return ResultGrid(try #require(table), subject: "")
  }

  private func text(_ grid: ResultGrid, after keys: [ScreenKey] = []) -> String {
    for key in keys { _ = grid.respond(to: key) }
    return String(decoding: grid.copy(.all) ?? [], as: UTF8.self)
  }

  private func frame(_ grid: ResultGrid) -> String {
    var canvas = Canvas(rows: 12, columns: 50, like: Presentation())
    grid.draw(in: canvas.area, on: &canvas, as: .focused)
    return canvas.lines.joined(separator: "\n")
  }

  @Test func `numbers sort by value with NULL last, and a third press restores the order`() throws {
    let grid = try grid(#"[{"n":9007199254740993},{"n":null},{"n":9007199254740992},{"n":95}]"#)
    let original: String = text(grid)
    #expect(text(grid, after: [.character("s")]) == "n\n95\n9007199254740992\n9007199254740993\n\n")
    #expect(text(grid, after: [.character("s")]) == "n\n9007199254740993\n9007199254740992\n95\n\n")
    #expect(text(grid, after: [.character("s")]) == original)
  }

  @Test func `nested fields get columns, unless their names collide`() throws {
    #expect(
      text(try grid(#"{"hits":[{"a":{"b":1}},{"c":"x\ty"}]}"#)) == "a.b\tc\n1\t\n\t\"x\ty\"\n")
    #expect(text(try grid(#"[{"a":{"b":1},"a.b":2}]"#)).hasPrefix("value\n"))
  }

  @Test func `a filter and an opened row show the end of a long value`() throws {
    let long = String(repeating: "word ", count: 50)
    let grid = try grid(#"[{"a":"other"},{"a":"\#(long)","b":"\#(long)Refund"}]"#)
    #expect(!frame(grid).contains("Refund"))
    grid.filter = "refund"
    #expect(frame(grid).contains("Refund") && frame(grid).contains("row 1 of 1"))
    _ = text(grid, after: [.escape, .down, .enter, .end])
    #expect(frame(grid).contains("Refund") && frame(grid).contains("row 2 of 2"))
  }
}
