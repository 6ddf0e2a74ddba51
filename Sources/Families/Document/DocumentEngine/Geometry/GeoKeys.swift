import EngineAPI
import Geo

/// Keys of `2dsphere` and `2d` indexes. A document has one key: the ``GeoGrid`` cell of the first
/// geospatial field, then the stored values of all fields.
final class GeoKeys: SpecialKeys {
  private let definition: IndexDefinition
  private let paths: [MatchPath]
  private let grid: GeoGrid
  private var encoder = KeyEncoder()

  init(_ definition: IndexDefinition) {
    self.definition = definition
    grid = GeoGrid(definition)
    paths = definition.fields.map { MatchPath($0.path, traversesLeafArray: false) }
  }

  private func values(of position: Int, in document: UnsafeRawPointer) throws(EngineError)
    -> [BSONValue]
  {
    var values: [BSONValue] = []
    _ = try paths[position].any(in: document) { view in
      if let value = view?.value, !value.isNull, value != [], value != [:] { values.append(value) }
      return false
    }
    return values
  }

  func make(_ document: UnsafeRawPointer, into list: inout KeyList) throws(EngineError) {
    let fields = definition.fields
    let values = try fields.indices.map { (position) throws(EngineError) in
      try self.values(of: position, in: document)
    }
    let locations = fields.indices.filter { fields[$0].isGeo }.map { values[$0] }
    guard locations.contains(where: { !$0.isEmpty }) else { return }
    encoder.clear()
    encoder.bytes.append(
      bigEndian: grid.cell(of: locations[0].flatMap(Geometry.all).map(\.geometry)))
    for values in values { encoder.append(.array(values)) }
    list.append(encoder.bytes, kinds: KeyDecoder.lost)
  }

  func check(_ document: UnsafeRawPointer) throws(EngineError) {
    for (position, field) in definition.fields.enumerated() {
      for value in try values(of: position, in: document) {
        if field.kind == .sphere { try checkSpherical(value) }
        if field.kind == .plane { try checkPlanar(value) }
      }
    }
  }

  private func checkSpherical(_ value: BSONValue) throws(EngineError) {
    do throws(EngineError) {
      guard try Geometry(value).position?.isOnEarth != false else {
        let text = ExtendedJSONWriter.text(of: value)
        throw .server(.badValue, "Longitude/latitude is out of bounds: \(text)")
      }
    } catch { throw .server(16755, "Can't extract geo keys: \(error.message)") }
  }

  private func checkPlanar(_ value: BSONValue) throws(EngineError) {
    let parts = value.array ?? value.document?.map(\.value) ?? []
    let least = definition.document["min"]?.double ?? -180
    let greatest = definition.document["max"]?.double ?? 180
    for pair in parts.first?.isNumber == true ? [value] : parts {
      guard let point = GeoPoint(pair: pair) else {
        throw .server(16804, "location object expected, location array not in correct format")
      }
      guard min(point.x, point.y) >= least, max(point.x, point.y) <= greatest else {
        throw .server(13027, "point not in interval of [ \(least), \(greatest) ]")
      }
    }
  }
}
