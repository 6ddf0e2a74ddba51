import Workbench

extension GradingSupport {
  static var neo4j: GradingSupport {
    var support = GradingSupport()
    support.tables = { _ in
      [
        Table(name: nil, title: "nodes", query: "MATCH (node) RETURN node;") {
          "MATCH (n) WITH n SKIP \($0.lowerBound) LIMIT \($0.count) DETACH DELETE n;"
        },
        Table(name: nil, title: "relationships", query: "MATCH path = ()-->() RETURN path;") {
          "MATCH ()-[r]->() WITH r SKIP \($0.lowerBound) LIMIT \($0.count) DELETE r;"
        },
      ]
    }
    return support
  }
}
