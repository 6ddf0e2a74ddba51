"""Two functions with a race each, and their corrected versions."""

from django.db import transaction

from shop import app
from shop.models import Order, Voucher


@transaction.atomic
def redeem(voucher_id):
    voucher = Voucher.objects.get(id=voucher_id)
    if not voucher.used:
        Order.objects.create()
        voucher.used = True
        voucher.save()


@transaction.atomic
def redeem_with_lock(voucher_id):
    voucher = Voucher.objects.select_for_update().get(id=voucher_id)
    if not voucher.used:
        Order.objects.create()
        voucher.used = True
        voucher.save()


@app.task
def ship(order_id):
    Order.objects.filter(id=order_id).update(shipped=True)


@transaction.atomic
def buy():
    order = Order.objects.create()
    ship.delay(order.id)


@transaction.atomic
def buy_on_commit():
    order = Order.objects.create()
    ship.delay_on_commit(order.id)
