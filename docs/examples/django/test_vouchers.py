import pytest
from shop.models import Order, Voucher
from shop.orders import redeem, redeem_with_lock


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("use", [redeem, redeem_with_lock])
def test_a_voucher_is_used_once(loupe, use):
    voucher = Voucher.objects.create()
    loupe.race(
        lambda: use(voucher.id), lambda: use(voucher.id), check=lambda: Order.objects.count() == 1
    )
