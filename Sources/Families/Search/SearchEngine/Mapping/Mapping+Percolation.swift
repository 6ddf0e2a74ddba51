import EngineAPI

// Entry points for the percolator, which passes the field limit itself.
extension IndexSettings {
  var fieldCountMax: Int { MappingSettings(self).fieldCountMax }
}

extension DynamicMapping {
  static func additions(for source: JSON, to mapping: Mapping, limit: Int) throws(SearchFault)
    -> JSON?
  {
    try additions(for: source, to: mapping)
  }
}

extension Mapping {
  mutating func merge(_ other: JSON, limit: Int) throws(SearchFault) { try add(dynamic: other) }
}
