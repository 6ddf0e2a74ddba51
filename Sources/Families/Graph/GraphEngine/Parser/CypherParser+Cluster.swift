import EngineAPI

extension CypherParser {
  /// Reads the words after SHOW if they ask for a ``ClusterListing``, and builds its query.
  mutating func clusterListing() throws(EngineError) -> Query? {
    let start = index
    let listing: ClusterListing
    if take("SERVERS") || take("SERVER") {
      listing = .servers
    } else if take("DATABASES") || take("DATABASE") {
      listing = .databases
      if !isAtEnd, !isAtSymbol(";"), !isAt("YIELD"), !isAt("WHERE") {
        let name = try expectName()
        guard name.lowercased() == "neo4j" else { throw .databaseNotFound(name) }
      }
    } else {
      return nil
    }
    let place = self.place(from: start)
    func selecting(_ names: [String], isReturn: Bool) -> Projection {
      let items = names.map {
        Projection.Item(
          expression: Expression(.variable($0), at: place), name: $0, isAliased: false)
      }
      return Projection(isReturn: isReturn, items: items, place: place)
    }
    let all = listing.columns.map(\.name)
    var yield = selecting(listing.columns.filter(\.isDefault).map(\.name), isReturn: false)
    var result: Projection?
    if take("YIELD") {
      yield = try projection(from: start, isReturn: false)
      if take("RETURN") { result = try projection(from: start, isReturn: true) }
    } else if take("WHERE") {
      yield.condition = try expression()
    }
    let names = (yield.takesAll ? all : []) + yield.items.map(\.name)
    let call = ProcedureCall(
      name: listing.name, arguments: [],
      yields: all.map { .init(column: $0, variable: $0, place: place) }, place: place)
    let clauses: [Clause] = [
      .call(call), .project(yield), .project(result ?? selecting(names, isReturn: true)),
    ]
    return Query(parts: [Query.Part(clauses: clauses, place: place)])
  }
}
