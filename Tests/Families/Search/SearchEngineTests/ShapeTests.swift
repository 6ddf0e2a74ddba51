import EngineAPI
import Testing

@testable import SearchEngine

@Suite struct ShapeTests {
  @Test func `shape queries compute the expected spatial relations`() throws {
    let client = try SearchTestClient()
    client.send("PUT /a {\"mappings\": {\"properties\": {\"s\": {\"type\": \"geo_shape\"}}}}")
    for (id, shape) in [
      ("square", "POLYGON ((0 0, 4 0, 4 4, 0 4, 0 0))"), ("line", "LINESTRING (3 3, 9 9)"),
      ("ring", "POLYGON ((0 0, 9 0, 9 9, 0 9, 0 0), (1 1, 8 1, 8 8, 1 8, 1 1))"),
      ("places", "MULTIPOINT (1 2, (3 1))"),
      ("far", "GEOMETRYCOLLECTION (POINT (50 50), BBOX (40, 42, 9, 8))"),
    ] { client.send("PUT /a/_doc/\(id)?refresh {\"s\": \"\(shape)\"}") }
    for (relation, shape, expected) in [
      ("intersects", "POINT (2 2)", "square"), ("intersects", "BBOX (2, 5, 5, 2)", "line square"),
      ("within", "BBOX (0, 5, 5, 0)", "places square"),
      ("contains", "POINT (0.5 0.5)", "ring square"),
      ("disjoint", "BBOX (0, 9, 9, 0)", "far"), ("intersects", "LINESTRING (41 0, 41 60)", "far"),
    ] {
      let response = client.send(
        "GET /a/_search {\"sort\": \"_id\", \"query\": {\"geo_shape\": {\"s\": {\"relation\": "
          + "\"\(relation)\", \"shape\": \"\(shape)\"}}}}")
      let hits = (try JSON(parsing: response))["hits"]?["hits"]?.list ?? []
      let found = hits.compactMap { $0["_id"]?.text }.joined(separator: " ")
      #expect(found == expected, "\(relation) \(shape): \(response.prefix(200))")
    }
    #expect(
      client.send("PUT /a/_doc/x {\"s\": \"POLYGON ((0 0, 1 1, 2 2, 3 3))\"}").contains(
        "not closed")
    )
  }
}
