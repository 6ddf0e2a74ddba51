import EngineAPI
import Rendering
import TestKit
import Testing

@Suite struct ItemBrowserTests {
  /// The numbers below a limit, each of which opens to the numbers below itself.
  private final class Numbers {
    var visitCount = 0

    func list(below count: Int, isLog: Bool = false) -> ItemList {
      let panel = Figure.Panel(title: "numbers", subject: "\(count)", body: .stack([]), claim: nil)
      let scan: ItemList.Scan = { [self] start, isBackward, visit in
        var number = start.flatMap { Int($0) } ?? (isBackward ? count - 1 : 0)
        while (0..<count).contains(number), visit(.init("\(number)", .init(["n\(number)"]))) {
          number += isBackward ? -1 : 1
          visitCount += 1
        }
      }
      return ItemList(
        panel, collection: "c", headings: [.init("name")], count: count, isLog: isLog, scan: scan
      ) { [self] key in Int(key).map { list(below: $0) } }
    }
  }

  private let numbers = Numbers()

  /// The first rows at the window's anchor, with their marks.
  private func rows(
    _ browser: inout ItemBrowser, _ list: ItemList, _ request: ItemBrowser.Request,
    _ recorder: ItemRecorder? = nil
  ) throws -> String {
    while browser.isSearching { try browser.search(in: list) }
    let window = try browser.window(
      of: list, request, marks: recorder, pageCount: 10, visibleCount: 6)
    return window.visiblePart(rowCount: 4).rows.prefix(4).map { row in
      (row.content.mark.map { "\($0.rawValue)" } ?? "") + row.content.cells[0]
    }.joined(separator: " ")
  }

  @Test func `a window follows touched rows, at a cost that does not grow with the list`() throws {
    var browser = ItemBrowser()
    let (list, recorder) = (numbers.list(below: 1_000_000), ItemRecorder())
    #expect(try rows(&browser, list, .touched, recorder) == "n0 n1 n2 n3")
    recorder.noteWrite(ItemID("c", "700000"), before: 1, after: 2)
    #expect(try rows(&browser, list, .touched, recorder) == "n699999 ~n700000 n700001 n700002")
    recorder.noteWrite(ItemID("c", "5"), before: nil, after: 1)
    recorder.noteWrite(ItemID("c", "gone"), before: 1, after: nil, removedCells: ["old"])
    #expect(try rows(&browser, list, .touched, recorder) == "-old ~n700000 +n5 others")
    recorder.removeAll()
    recorder.noteRead(ItemID("c", "9"))
    #expect(try rows(&browser, list, .touched, recorder) == "n8 ›n9 n10 n11")
    #expect(try rows(&browser, list, .end) == "n999996 n999997 n999998 n999999")
    browser.scroll(to: "999998")
    recorder.removeAll()
    recorder.noteRead(ItemID("c", "999992"))
    #expect(try rows(&browser, list, .touched, recorder) == "n999991 ›n999992 n999993 n999994")
    #expect(numbers.visitCount < 500)
  }

  @Test func `a write that is undone or changes nothing leaves no mark`() {
    let (recorder, id) = (ItemRecorder(), ItemID("c", "1"))
    for before in [nil, UInt64(1)] {
      recorder.noteWrite(id, before: before, after: 2)
      recorder.noteWrite(id, before: 2, after: before)
      #expect(recorder.mark(of: id) == nil)
      recorder.removeAll()
    }
  }

  @Test func `a filter belongs to its list, and closing an item returns to its row`() throws {
    var browser = ItemBrowser()
    let list = numbers.list(below: 9000)
    browser.filter = "N777"
    #expect(try rows(&browser, list, .same) == "n777 n7770 n7771 n7772")
    #expect(try browser.open("3", in: list))
    #expect(try rows(&browser, list, .start) == "n0 n1 n2")
    #expect(browser.close() == "3" && browser.filter == "N777" && browser.close() == nil)
  }

  @Test func `a filter that matches nothing examines one slice for each window`() throws {
    var browser = ItemBrowser()
    browser.filter = "absent"
    let list = numbers.list(below: 1_000_000)
    _ = try browser.window(of: list, .same, marks: nil, pageCount: 10, visibleCount: 6)
    #expect(browser.isSearching && numbers.visitCount < 500)
  }

  @Test func `a log shows its end, and marks the records of the last statement`() throws {
    var browser = ItemBrowser()
    #expect(try rows(&browser, numbers.list(below: 50, isLog: true), .same) == "n46 n47 n48 n49")
    browser.scroll(to: "3")
    browser.beginStep()
    #expect(try rows(&browser, numbers.list(below: 50, isLog: true), .touched) == "n3 n4 n5 n6")
    browser.beginStep()
    let grown = numbers.list(below: 52, isLog: true)
    #expect(try rows(&browser, grown, .touched) == "n48 n49 +n50 +n51")
  }
}
