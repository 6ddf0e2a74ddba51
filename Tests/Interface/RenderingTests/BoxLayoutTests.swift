import EngineAPI
import Rendering
import TestKit
import Testing

@Suite struct BoxLayoutTests {
  private static let area = Area(top: 1, rows: 20, columns: 120)

  private static func list(_ point: Int, _ context: Int, _ whole: Int) -> any Occupant {
    FixedForms { _ in Form.ofList(point: point, context: context, whole: whole) }
  }

  /// The heights of occupants above each other, of which the last one is required.
  private func heights(
    _ occupants: [any Occupant], ranking: [Int], previous: [Int]? = nil, isHeld: Bool = false
  ) -> [Int] {
    let request = BoxLayout.Request(
      occupants, in: Self.area, ranking: ranking, required: [occupants.count - 1])
    let column = Arrangement.Column(width: 120, tiers: occupants.indices.map { [$0] })
    let old = previous?.map { $0 > 0 ? Area(rows: $0, columns: 120) : nil }
    return BoxLayout.boxes(
      for: request, among: [Arrangement([column])], previous: old, isHeld: isHeld
    )
    .map { $0?.rows ?? 0 }
  }

  @Test func `every point comes before any context, and a point that does not fit is hidden`() {
    let (tall, prompt) = (Self.list(6, 10, 99), Self.list(4, 4, 4))
    #expect(heights([tall, tall, prompt], ranking: [2, 1, 0]) == [6, 10, 4])
    #expect(heights([tall, tall, tall, prompt], ranking: [3, 2, 0, 1]) == [6, 0, 10, 4])
    #expect(heights([tall, Self.list(30, 30, 30)], ranking: [1, 0]) == [0, 20])
  }

  @Test func `boxes stay unless a point no longer fits, or many rows are blank`() {
    let (long, prompt) = (Self.list(4, 5, 99), Self.list(4, 4, 4))
    func next(_ first: any Occupant, isHeld: Bool = false) -> [Int] {
      heights([first, long, prompt], ranking: [2, 0, 1], previous: [10, 6, 4], isHeld: isHeld)
    }
    #expect(next(long) == [10, 6, 4] && next(Self.list(4, 5, 5)) == [10, 6, 4])
    #expect(next(Self.list(4, 4, 4)) == [4, 12, 4])
    #expect(next(Self.list(11, 11, 11)) == [11, 5, 4])
    #expect(next(Self.list(11, 11, 11), isHeld: true) == [10, 6, 4])
  }

  @Test func `a picture that needs the width goes above the prompt`() {
    let picture = FixedForms {
      [Form(.point, rows: 5)] + ($0 < 100 ? [] : [Form(.context, rows: 14)])
    }
    let beside = Arrangement([.init(width: 48, tiers: [[1]]), .init(width: 72, tiers: [[0]])])
    let above = Arrangement([.init(width: 120, tiers: [[0], [1]])])
    func width(of first: any Occupant) -> Int? {
      let request = BoxLayout.Request(
        [first, Self.list(4, 5, 8)], in: Self.area, ranking: [1, 0], required: [1])
      return BoxLayout.boxes(for: request, among: [beside, above], previous: nil, isHeld: false)[0]?
        .columns
    }
    #expect(width(of: picture) == 120 && width(of: Self.list(4, 8, 99)) == 72)
  }

  @Test func `no pane is cut, and the boxes fill the area`() {
    forAll(seeds: 200) { random in
      let points = (0...Int.random(in: 0...5, using: &random)).map { _ in
        Int.random(in: 3...12, using: &random)
      }
      let occupants = points.map {
        Self.list($0, $0 + 3, $0 + Int.random(in: 0...9, using: &random))
      }
      let ranking = [points.count - 1] + points.indices.dropLast().shuffled(using: &random)
      let rows = heights(occupants, ranking: ranking)
      let isWhole = zip(rows, points).allSatisfy { $0 == 0 || $0 >= $1 }
      return isWhole && rows.reduce(0, +) == Self.area.rows ? nil : "\(rows) for \(points)"
    }
  }
}
