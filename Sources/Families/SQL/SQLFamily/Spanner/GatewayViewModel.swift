import EngineAPI

/// `\why`: the requests that a gateway sent to the ranges for one statement.
struct GatewayViewModel: ViewModel {
  /// The requests of one kind for one table or index.
  struct Requests: Equatable, Sendable {
    var relation: String
    var operation: String
    /// Whether a read was for all keys.
    var isWhole: Bool
    var count = 0
    var rowCount = 0
  }

  private static let shownCountMax = 12

  var node: String
  /// How often the statement ran. The requests are those of its last attempt.
  var attemptCount: Int
  var requests: [Requests] = []

  mutating func add(_ operation: String, on relation: String, rowCount: Int, isWhole: Bool = false)
  {
    let known = requests.firstIndex {
      $0.relation == relation && $0.operation == operation && $0.isWhole == isWhole
    }
    let index = known ?? requests.count
    if known == nil {
      requests.append(Requests(relation: relation, operation: operation, isWhole: isWhole))
    }
    requests[index].count += 1
    requests[index].rowCount += rowCount
  }

  var claim: Claim? {
    if attemptCount > 1 {
      return Claim(
        "conflicts made the gateway run the statement \(attemptCount) times", .observation)
    }
    return requests.first(where: \.isWhole).map {
      Claim("the gateway fetched all of \($0.relation)", .observation)
    }
  }

  func figure() -> Figure {
    let rows = requests.prefix(Self.shownCountMax).map { request in
      let keys: String = request.isWhole ? "all" : "some"
      return FigureTable.Row([
        request.relation, request.operation, keys, "\(request.count)", "\(request.rowCount)",
      ])
    }
    let table = FigureTable(
      [
        .init("relation"), .init("operation"), .init("keys"), .init("requests", alignsRight: true),
        .init("rows", alignsRight: true),
      ], rows: rows, omittedCount: requests.count - rows.count, omittedWhat: "more")
    let body: Figure =
      rows.isEmpty ? .text("The statement fetched and committed no rows.") : .table(table)
    return .panel(Figure.Panel(title: "gateway", subject: "sql@\(node)", body: body, claim: claim))
  }
}
