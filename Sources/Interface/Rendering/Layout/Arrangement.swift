import EngineAPI

/// One way to arrange occupants: columns from left to right, each with tiers from top to bottom.
/// The occupants of a tier are side by side, and have the same height.
public struct Arrangement {
  /// Occupants above each other.
  public struct Column {
    var width: Int
    var tiers: [[Int]]

    /// - Parameter tiers: indexes of occupants.
    public init(width: Int, tiers: [[Int]]) {
      self.width = width
      self.tiers = tiers
    }
  }

  /// A tier while rows are handed out.
  private struct Tier {
    let members: [Int]
    let forms: [Form]
    let isRequired: Bool
    /// 0 if it is hidden.
    var rows = 0

    var canFillRow: Bool { rows > 0 && rows < forms.usableRows(in: rows) }
  }

  /// A border and one line.
  private static let boxRowsMin = 3
  private static let halfBlankRowsMax = 2

  private let columns: [Column]

  public init(_ columns: [Column]) { self.columns = columns }

  /// - Returns: a box for each occupant, or nil for a hidden one; nil if a column stays empty.
  func boxes(for request: BoxLayout.Request) -> [Area?]? {
    var (boxes, rest) = ([Area?](repeating: nil, count: request.occupants.count), request.area)
    for column in columns {
      var (area, right) = rest.split(columns: column.width)
      rest = right
      var tiers = column.tiers.map { Self.tier(of: $0, in: area, request) }
      let ranks = tiers.map { $0.members.compactMap(request.ranking.firstIndex).min() ?? .max }
      Self.grant(area.rows, to: &tiers, in: tiers.indices.sorted { ranks[$0] < ranks[$1] })
      guard tiers.contains(where: { $0.rows > 0 }) else { return nil }
      for tier in tiers where tier.rows > 0 {
        let (upper, lower) = area.split(rows: tier.rows)
        for (member, box) in zip(tier.members, upper.divided(into: tier.members.count)) {
          boxes[member] = box
        }
        area = lower
      }
    }
    return boxes
  }

  private static func tier(of members: [Int], in area: Area, _ request: BoxLayout.Request) -> Tier {
    let own = zip(members, area.divided(into: members.count)).map {
      request.occupants[$0].forms(columns: $1.columns)
    }
    let isRequired = members.contains(where: request.required.contains)
    guard own.count > 1 else {
      return Tier(members: members, forms: own[0], isRequired: isRequired)
    }
    let steps =
      [own.compactMap(\.first)]
      + Figure.Worth.allCases.map { worth in own.compactMap { $0.last { $0.worth <= worth } } }
    let shared = zip([.point] + Figure.Worth.allCases, steps).compactMap { worth, best -> Form? in
      guard best.count == own.count, let rows = best.map(\.rows).max() else { return nil }
      // Rows that only one of them can fill are half blank.
      let limits = best.map { $0.rows + $0.spareRowCount }
      let usable = min(limits.max() ?? rows, (limits.min() ?? rows) + halfBlankRowsMax)
      return Form(worth, rows: rows, spareRowCount: usable - rows)
    }
    return Tier(members: members, forms: shared, isRequired: isRequired)
  }

  /// Grants every point, then every context, then every detail, and spends the rest.
  private static func grant(_ total: Int, to tiers: inout [Tier], in order: [Int]) {
    var free = total
    var owed = boxRowsMin * tiers.count(where: \.isRequired)
    for index in order {
      let points = tiers[index].forms.filter { $0.worth == .point }
      let point = (points.fitting(free - owed) ?? points.first)?.rows ?? Form.unlimited
      if tiers[index].isRequired {
        owed -= boxRowsMin
        tiers[index].rows = max(0, min(point, free - owed))
      } else if point <= free - owed {
        tiers[index].rows = point
      }
      free -= tiers[index].rows
    }
    for worth in Figure.Worth.allCases {
      for index in order where tiers[index].rows > 0 {
        let rows = tiers[index].rows
        guard
          let form = tiers[index].forms.last(where: { $0.worth <= worth && $0.rows <= rows + free }
          ),
          form.rows > rows
        else { continue }
        tiers[index].rows = form.rows
        free -= form.rows - rows
      }
    }
    while free > 0 {
      let lists = order.filter { tiers[$0].canFillRow }
      // Rows that nobody can fill let each box take more later, without moving a border.
      let takers = lists.isEmpty ? order.filter { tiers[$0].rows > 0 } : lists
      guard !takers.isEmpty else { return }
      for index in takers.prefix(free) { tiers[index].rows += 1 }
      free -= min(free, takers.count)
    }
  }
}

extension [Form] {
  /// The largest form that fits a height.
  func fitting(_ rows: Int) -> Form? { last { $0.rows <= rows } }

  /// The height that this form can fill.
  func usableRows(in rows: Int) -> Int {
    fitting(rows).map { $0.rows + $0.spareRowCount } ?? first?.rows ?? rows
  }
}
