import Core
import Server
import Testing

@testable import RemoteClient
@testable import loupe

/// A build with `FAMILIES` recognizes the families that it omits.
@Suite struct FamilyNamesTests {
  @Test func `the table matches the families and their wire protocols`() {
    let actual = loupe.families.map { family in
      FamilyNames(
        name: family.name, aliases: family.aliases, fileExtensions: family.fileExtensions,
        schemes: wireProtocols.first { $0.service.family == family.name }?.schemes ?? [])
    }
    #expect(FamilyNames.all == actual)
    #expect(omittedFamilies.isEmpty)
  }

  @Test func `ports are listed in a fixed order`() {
    #expect(services.map(\.port) == [5432, 27017, 6379, 9042, 7687, 9200, 9092, 5672])
  }
}
